//! Symbolic messages. Terms are equal only if they are built alike: hashes never collide, and keys
//! are never guessed.

use super::envelope::MessageBody;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Term {
    /// The end of a list, or a field that is left empty.
    Nothing,
    /// The name of the client or node with this index.
    Name(usize),
    Number(u64),
    /// A protocol message body, which contains no secret.
    Payload(Rc<MessageBody>),
    PublicKey(Key),
    PrivateKey(Key),
    Nonce(Nonce),
    Pair(Rc<Term>, Rc<Term>),
    /// A key and a plaintext. A public key's ciphertext opens with the private key, any other with
    /// the same key.
    Encrypted(Rc<Term>, Rc<Term>),
    /// A signature, which does not hide what is signed.
    Signed(Key, Rc<Term>),
    Hash(Rc<Term>),
}

/// A pair of keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Key {
    /// Signs certificates and tokens.
    Authority,
    /// The long-term key pair of a client or node.
    Identity {
        /// The owner's index.
        participant: usize,
        /// The number of times that the key has been rotated.
        generation: u64,
    },
    /// A key pair generated for one handshake.
    Ephemeral(u64),
}

/// A value that cannot be guessed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Nonce {
    /// A client's access token.
    Token {
        client: usize,
        /// The number of times that the token has been renewed.
        generation: u64,
    },
    /// The confidential input of a task.
    Input { client: usize, serial: u64 },
    /// The key of a session between two participants.
    Session { ends: [usize; 2], number: u64 },
}

impl Term {
    pub fn pair(first: Self, second: Self) -> Self {
        Self::Pair(Rc::new(first), Rc::new(second))
    }

    pub fn encrypted(key: Self, plaintext: Self) -> Self {
        Self::Encrypted(Rc::new(key), Rc::new(plaintext))
    }

    pub fn signed(key: Key, content: Self) -> Self {
        Self::Signed(key, Rc::new(content))
    }

    pub fn hash(content: Self) -> Self {
        Self::Hash(Rc::new(content))
    }

    /// Builds a list as pairs that are nested to the right.
    pub fn list(items: impl IntoIterator<Item = Self, IntoIter: DoubleEndedIterator>) -> Self {
        items.into_iter().rfold(Self::Nothing, |rest, item| Self::pair(item, rest))
    }

    /// Returns the items of a list, or an empty vector for any other term.
    pub fn items(&self) -> Vec<&Self> {
        let mut items = Vec::new();
        let mut rest = self;
        while let Self::Pair(item, next) = rest {
            items.push(&**item);
            rest = next;
        }
        items
    }

    /// Returns the key that decrypts what this key encrypts.
    pub fn decryption_key(&self) -> Self {
        if let Self::PublicKey(key) = self { Self::PrivateKey(*key) } else { self.clone() }
    }
}
