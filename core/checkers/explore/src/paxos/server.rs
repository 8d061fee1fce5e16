//! A Paxos server: proposer, acceptor and learner in one. Its messages to itself are handled at
//! once, without a step of the model checker.

use super::{Ballot, Envelope, Message, Outbox, Paxos, Proposal, SERVERS, Value};

const MAJORITY: usize = SERVERS as usize / 2 + 1;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Server {
    /// The highest ballot that this server has promised, or the ballot of the decision.
    pub ballot: Ballot,
    pub accepted: Option<Proposal>,
    pub decided: bool,
    /// The leader's value: first its client's, and after a majority of promises the one that it
    /// proposes.
    value: Option<Value>,
    /// The promise received from each server, if any, with the proposal that server had accepted.
    promises: [Option<Option<Proposal>>; SERVERS as usize],
    /// A bitset of the servers that have accepted this server's proposal.
    accepts: u8,
}

impl Server {
    /// Handles a message and returns the messages to send. Returns `None`, changing nothing, if the
    /// message is ignored.
    #[inline]
    pub fn on_message(
        &mut self,
        rules: &Paxos,
        &Envelope { from, to: me, message }: &Envelope,
    ) -> Option<Outbox> {
        let reply = |message| Outbox::from_iter([(from, message)]);
        Some(match message {
            Message::Get if self.decided => reply(Message::GetOk(self.accepted?.value)),
            _ if self.decided => return None,
            Message::Put(value) => {
                self.value = Some(value);
                self.ballot = (self.ballot / SERVERS + 1) * SERVERS + me;
                self.promises[usize::from(me)] = Some(self.accepted);
                to_peers(me, Message::Prepare(self.ballot))
            }
            Message::Prepare(ballot) if ballot > self.ballot => {
                self.ballot = ballot;
                reply(Message::Promise(ballot, self.accepted))
            }
            Message::Promise(ballot, accepted) if ballot == self.ballot => {
                self.promises[usize::from(from)] = Some(accepted);
                if self.promises.iter().flatten().count() == MAJORITY {
                    self.propose(rules, me)
                } else {
                    Outbox::new()
                }
            }
            Message::Accept(proposal) if proposal.ballot >= self.ballot => {
                self.accept(proposal);
                reply(Message::Accepted(proposal.ballot))
            }
            Message::Accepted(ballot) if ballot == self.ballot => {
                self.accepts |= 1 << from;
                if self.accepts.count_ones() as usize == MAJORITY {
                    self.decide(me)
                } else {
                    Outbox::new()
                }
            }
            Message::Decided(proposal) => {
                self.accept(proposal);
                self.decided = true;
                Outbox::new()
            }
            _ => return None,
        })
    }

    fn propose(&mut self, rules: &Paxos, me: u8) -> Outbox {
        // A chosen value was accepted by a majority, which overlaps this one: the latest proposal
        // reported carries it.
        let latest = self.promises.iter().flatten().flatten().max();
        // `own_value` injects a bug: the leader proposes its client's value regardless.
        if !rules.own_value
            && let Some(latest) = latest
        {
            self.value = Some(latest.value);
        }

        let proposal = Proposal {
            ballot: self.ballot,
            value: self.value.expect("a ballot begins with a Put"),
        };
        self.accept(proposal);
        self.accepts |= 1 << me;
        to_peers(me, Message::Accept(proposal))
    }

    fn accept(&mut self, proposal: Proposal) {
        self.ballot = proposal.ballot;
        self.accepted = Some(proposal);
    }

    /// Decides the accepted value and notifies the peers. The reply goes to the client whose value
    /// was chosen, which may be another server's client.
    fn decide(&mut self, me: u8) -> Outbox {
        let proposal = self.accepted.expect("a leader accepts its own proposal first");
        self.decided = true;
        let mut outbox = to_peers(me, Message::Decided(proposal));
        outbox.push((SERVERS + proposal.value, Message::PutOk));
        outbox
    }
}

fn to_peers(me: u8, message: Message) -> Outbox {
    (0..SERVERS).filter(|peer| *peer != me).map(|peer| (peer, message)).collect()
}
