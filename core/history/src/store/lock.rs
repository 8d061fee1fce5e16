//! A lock that is leased (Gray and Cheriton 1989), and a resource that checks its fencing tokens.
//!
//! The lease ends by the service's clock, and the holder may sleep through that. The two are apart on purpose: the
//! resource learns of a new holder only by its first write, so a late write before that one still passes.

/// The number of a grant, from 1.
pub type Token = u64;

/// The service. It is not reentrant: a holder that asks again is refused like any other client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lock<Client> {
    ttl_ms: u64,
    /// Who got it last, and the instant from which it is free.
    lease: Option<(Client, u64)>,
    last_token: Token,
}

impl<Client: PartialEq> Lock<Client> {
    /// A free lock whose leases last `ttl_ms`.
    pub fn new(ttl_ms: u64) -> Self {
        Self { ttl_ms, lease: None, last_token: 0 }
    }

    /// Who holds it at `now_ms`.
    pub fn holder(&self, now_ms: u64) -> Option<&Client> {
        self.lease.as_ref().filter(|(_, until_ms)| now_ms < *until_ms).map(|(holder, _)| holder)
    }

    /// Grants it with the next token, unless it is held.
    pub fn acquire(&mut self, now_ms: u64, client: Client) -> Option<Token> {
        self.holder(now_ms).is_none().then(|| {
            self.lease = Some((client, now_ms.saturating_add(self.ttl_ms)));
            self.last_token += 1;
            self.last_token
        })
    }

    /// Starts the lease anew; false when the client does not hold it.
    pub fn renew(&mut self, now_ms: u64, client: Client) -> bool {
        let holds = self.release(now_ms, &client);
        if holds {
            self.lease = Some((client, now_ms.saturating_add(self.ttl_ms)));
        }
        holds
    }

    /// Frees it; false when the client does not hold it.
    pub fn release(&mut self, now_ms: u64, client: &Client) -> bool {
        self.lease.take_if(|(holder, until_ms)| holder == client && now_ms < *until_ms).is_some()
    }
}

/// What the lock protects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resource {
    /// It takes every write.
    Trusting,
    /// It refuses a token below the highest that it has seen.
    Fenced(Token),
}

impl Resource {
    /// Whether a write with `token` is taken.
    pub fn write(&mut self, token: Token) -> bool {
        let Self::Fenced(highest) = self else { return true };
        *highest = token.max(*highest);
        token == *highest
    }
}
