//! A lock that is leased (Gray and Cheriton 1989), and a resource that checks its fencing tokens.
//!
//! The lease expires by the lock service's clock, possibly while the holder is paused. The lock and
//! the resource are deliberately separate: the resource learns of a new holder only from its first
//! write, so a late write that arrives before then is still accepted.

/// A fencing token: the sequence number of a grant, starting at 1.
pub type Token = u64;

/// A lock service with leases. The lock is not reentrant: a holder that requests it again is
/// rejected like any other client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lock<Client> {
    ttl_ms: u64,
    /// The latest holder, and the time at which its lease expires.
    lease: Option<(Client, u64)>,
    last_token: Token,
}

impl<Client: PartialEq> Lock<Client> {
    /// Creates a free lock whose leases last `ttl_ms`.
    pub fn new(ttl_ms: u64) -> Self {
        Self { ttl_ms, lease: None, last_token: 0 }
    }

    /// Returns the client that holds the lock at `now_ms`.
    pub fn holder(&self, now_ms: u64) -> Option<&Client> {
        self.lease.as_ref().filter(|(_, until_ms)| now_ms < *until_ms).map(|(holder, _)| holder)
    }

    /// Grants the lock to `client` and returns the next token, or returns `None` if the lock is
    /// held.
    pub fn acquire(&mut self, now_ms: u64, client: Client) -> Option<Token> {
        self.holder(now_ms).is_none().then(|| {
            self.lease = Some((client, now_ms.saturating_add(self.ttl_ms)));
            self.last_token += 1;
            self.last_token
        })
    }

    /// Restarts the lease. Returns `false` if `client` does not hold the lock.
    pub fn renew(&mut self, now_ms: u64, client: Client) -> bool {
        let holds = self.release(now_ms, &client);
        if holds {
            self.lease = Some((client, now_ms.saturating_add(self.ttl_ms)));
        }
        holds
    }

    /// Releases the lock. Returns `false` if `client` does not hold it.
    pub fn release(&mut self, now_ms: u64, client: &Client) -> bool {
        self.lease.take_if(|(holder, until_ms)| holder == client && now_ms < *until_ms).is_some()
    }
}

/// A resource that a lock protects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resource {
    /// A resource that accepts every write.
    Trusting,
    /// A resource that stores the highest token that it has seen, and rejects lower ones.
    Fenced(Token),
}

impl Resource {
    /// Attempts a write with `token`, and returns whether it is accepted.
    pub fn write(&mut self, token: Token) -> bool {
        let Self::Fenced(highest) = self else { return true };
        *highest = token.max(*highest);
        token == *highest
    }
}
