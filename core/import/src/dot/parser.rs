//! The parser of DOT. Subgraphs are kept on an explicit stack, so that their depth has a bound.

use super::Attributes;
use super::token::{Token, Tokens};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::hint::short;
use switchyard_base::yaml::{Mark, ReadError};
use switchyard_scenario::TASKS;

/// The most subgraphs in one another.
const DEPTH_MAX: usize = 64;
/// The most arrows, those that join two groups counted each.
const ARROWS_MAX: usize = 1_000_000;

#[derive(Default)]
pub(super) struct Graph {
    pub name: String,
    pub attributes: Attributes,
    /// Without those of a legend.
    pub vertices: Vec<Vertex>,
    pub has_legend: bool,
}

pub(super) struct Vertex {
    pub name: String,
    /// Those that an arrow leads from.
    pub predecessors: BTreeSet<usize>,
    pub attributes: Attributes,
}

pub(super) fn parse(text: &str) -> Result<Graph, ReadError> {
    let mut parser = Parser {
        tokens: Tokens::new(text),
        next: None,
        graph: Graph::default(),
        positions: BTreeMap::new(),
        arrows: 0,
        legend: BTreeSet::new(),
    };
    parser.read()?;
    parser.graph.has_legend = !parser.legend.is_empty();
    Ok(without_vertices(parser.graph, &parser.legend))
}

struct Parser<'a> {
    tokens: Tokens<'a>,
    /// A token that was looked at and not taken.
    next: Option<(Token, Mark)>,
    graph: Graph,
    positions: BTreeMap<String, usize>,
    arrows: usize,
    /// Vertices that explain the others.
    legend: BTreeSet<usize>,
}

/// The graph without some of its vertices.
fn without_vertices(mut graph: Graph, gone: &BTreeSet<usize>) -> Graph {
    if gone.is_empty() {
        return graph;
    }
    let place = |vertex: usize| vertex - gone.range(..vertex).count();
    let mut positions = 0..;
    graph.vertices.retain(|_| positions.next().is_some_and(|vertex| !gone.contains(&vertex)));
    for vertex in &mut graph.vertices {
        vertex.predecessors =
            vertex.predecessors.iter().filter(|other| !gone.contains(other)).map(|other| place(*other)).collect();
    }
    graph
}

/// What stands between two braces.
#[derive(Default)]
struct Block {
    /// CMake draws a legend into each of its graphs.
    is_legend: bool,
    /// What vertices have that are first named from here on.
    defaults: Attributes,
    /// The vertices named in it.
    members: BTreeSet<usize>,
    /// The statement that it is a part of.
    chain: Chain,
}

/// A statement on its way: ends of arrows that were read.
#[derive(Default)]
struct Chain {
    ends: Vec<BTreeSet<usize>>,
}

impl<'a> Parser<'a> {
    fn take(&mut self) -> Result<Option<(Token, Mark)>, ReadError> {
        match self.next.take() {
            Some(token) => Ok(Some(token)),
            None => self.tokens.next(),
        }
    }

    fn peek(&mut self) -> Result<Option<&Token>, ReadError> {
        if self.next.is_none() {
            self.next = self.tokens.next()?;
        }
        Ok(self.next.as_ref().map(|(token, _)| token))
    }

    fn eat(&mut self, wanted: &Token) -> Result<bool, ReadError> {
        let is_next = self.peek()? == Some(wanted);
        if is_next {
            self.next = None;
        }
        Ok(is_next)
    }

    /// True when the next token is this keyword, in any case, which is then taken.
    fn eat_keyword(&mut self, word: &str) -> Result<bool, ReadError> {
        let is_next =
            matches!(self.peek()?, Some(Token::Name { text, plain: true }) if text.eq_ignore_ascii_case(word));
        if is_next {
            self.next = None;
        }
        Ok(is_next)
    }

    fn expected<T>(&mut self, what: &str) -> Result<T, ReadError> {
        Err(match self.take()? {
            Some((token, mark)) => ReadError::at(mark, format!("{} where {what} was expected", format_token(&token))),
            None => ReadError::unlocated(format!("the file ends where {what} was expected")),
        })
    }

    /// A name, several quoted ones joined by `+` among them.
    fn name(&mut self) -> Result<Option<(String, Mark)>, ReadError> {
        if !matches!(self.peek()?, Some(Token::Name { .. })) {
            return Ok(None);
        }
        let Some((Token::Name { mut text, .. }, mark)) = self.take()? else { return Ok(None) };
        while self.eat(&Token::Punctuation('+'))? {
            match self.take()? {
                Some((Token::Name { text: more, .. }, _)) => text.push_str(&more),
                _ => return Err(ReadError::at(mark, "a text was expected after +")),
            }
        }
        Ok(Some((text, mark)))
    }

    fn read(&mut self) -> Result<(), ReadError> {
        self.eat_keyword("strict")?;
        if self.eat_keyword("graph")? {
            return Err(ReadError::unlocated("this graph is undirected: expected digraph, with arrows ->"));
        }
        if !self.eat_keyword("digraph")? {
            return self.expected("digraph");
        }
        if let Some((name, _)) = self.name()? {
            self.graph.name = name;
        }
        if !self.eat(&Token::Punctuation('{'))? {
            return self.expected("{");
        }
        let mut blocks = vec![Block::default()];
        while let Some(block) = blocks.last_mut() {
            if self.eat(&Token::Punctuation(';'))? || self.eat(&Token::Punctuation(','))? {
                continue;
            }
            if self.eat(&Token::Punctuation('}'))? {
                let Block { members, is_legend, .. } = std::mem::take(block);
                blocks.pop();
                if is_legend {
                    self.legend.extend(&members);
                }
                let Some(outer) = blocks.last_mut() else { break };
                outer.members.extend(&members);
                outer.chain.ends.push(members);
                self.after_endpoint(&mut blocks)?;
                continue;
            }
            self.statement(&mut blocks)?;
        }
        match self.take()? {
            None => Ok(()),
            // Further graphs in one file would be other scenarios.
            Some((_, mark)) => Err(ReadError::at(mark, "something follows the graph: expected one only")),
        }
    }

    fn statement(&mut self, blocks: &mut Vec<Block>) -> Result<(), ReadError> {
        if self.open_subgraph(blocks)? {
            return Ok(());
        }
        for (word, kept) in [("node", true), ("edge", false), ("graph", false)] {
            if self.eat_keyword(word)? {
                let attributes = self.attributes()?;
                if word == "graph" && blocks.len() == 1 {
                    self.graph.attributes.extend(attributes);
                } else if let Some(block) = blocks.last_mut().filter(|_| kept) {
                    block.defaults.extend(attributes);
                }
                return Ok(());
            }
        }
        let Some((name, _)) = self.name()? else { return self.expected("a vertex, an arrow or }") };
        if self.eat(&Token::Punctuation('='))? {
            return match self.name()? {
                Some(value) => {
                    if blocks.len() == 1 {
                        self.graph.attributes.insert(name, value);
                    }
                    Ok(())
                }
                None => self.expected("a value"),
            };
        }
        self.add_endpoint(name, blocks)?;
        self.after_endpoint(blocks)
    }

    /// A subgraph opens here, as a statement or as an end of an arrow.
    fn open_subgraph(&mut self, blocks: &mut Vec<Block>) -> Result<bool, ReadError> {
        let named = self.eat_keyword("subgraph")?;
        let name = if named { self.name()? } else { None };
        let is_legend = name.is_some_and(|(name, _)| name == "clusterLegend");
        if !self.eat(&Token::Punctuation('{'))? {
            // `subgraph x` alone names one that was there before, which is not known here any more.
            return if named { self.expected("{") } else { Ok(false) };
        }
        if blocks.len() > DEPTH_MAX {
            return Err(ReadError::unlocated(format!("subgraphs nested more than {DEPTH_MAX} deep")));
        }
        let defaults = blocks.last().map(|block| block.defaults.clone()).unwrap_or_default();
        blocks.push(Block { defaults, is_legend, ..Block::default() });
        Ok(true)
    }

    /// A vertex is an end of the statement.
    fn add_endpoint(&mut self, name: String, blocks: &mut [Block]) -> Result<(), ReadError> {
        // Ports and compass points.
        for _ in 0..2 {
            if self.eat(&Token::Punctuation(':'))? && self.name()?.is_none() {
                return self.expected("a port");
            }
        }
        let Some(block) = blocks.last_mut() else { return Ok(()) };
        let vertex = match self.positions.get(&name) {
            Some(place) => *place,
            None => {
                let place = self.graph.vertices.len();
                if place == TASKS {
                    return Err(ReadError::unlocated(format!("more than {TASKS} vertices")));
                }
                self.positions.insert(name.clone(), place);
                self.graph.vertices.push(Vertex {
                    name,
                    predecessors: BTreeSet::new(),
                    attributes: block.defaults.clone(),
                });
                place
            }
        };
        block.members.insert(vertex);
        block.chain.ends.push([vertex].into());
        Ok(())
    }

    /// After an end: an arrow to another one, or the attributes and the end of the statement.
    fn after_endpoint(&mut self, blocks: &mut Vec<Block>) -> Result<(), ReadError> {
        while self.eat(&Token::Arrow)? {
            if self.open_subgraph(blocks)? {
                return Ok(()); // goes on when it closes
            }
            match self.name()? {
                Some((name, _)) => self.add_endpoint(name, blocks)?,
                None => return self.expected("a vertex"),
            }
        }
        if self.peek()? == Some(&Token::Line) {
            return self.expected("an arrow ->");
        }
        let attributes = self.attributes()?;
        let Some(block) = blocks.last_mut() else { return Ok(()) };
        let ends = std::mem::take(&mut block.chain).ends;
        if let [only] = &ends[..]
            && only.len() == 1
            && let Some(vertex) = only.first()
        {
            self.graph.vertices[*vertex].attributes.extend(attributes);
        }
        for pair in ends.windows(2) {
            for to in &pair[1] {
                self.arrows += pair[0].len();
                if self.arrows > ARROWS_MAX {
                    return Err(ReadError::unlocated(format!("more than {ARROWS_MAX} arrows")));
                }
                self.graph.vertices[*to].predecessors.extend(&pair[0]);
            }
        }
        Ok(())
    }

    /// `[a=b, c=d; e] [f=g]`, as many as there are.
    fn attributes(&mut self) -> Result<Attributes, ReadError> {
        let mut all = Attributes::new();
        while self.eat(&Token::Punctuation('['))? {
            while !self.eat(&Token::Punctuation(']'))? {
                if self.eat(&Token::Punctuation(';'))? || self.eat(&Token::Punctuation(','))? {
                    continue;
                }
                let Some((name, mark)) = self.name()? else { return self.expected("an attribute or ]") };
                let value = if self.eat(&Token::Punctuation('='))? {
                    match self.name()? {
                        Some(value) => value,
                        None => return self.expected("a value"),
                    }
                } else {
                    ("true".to_owned(), mark)
                };
                all.insert(name, value);
            }
        }
        Ok(all)
    }
}

fn format_token(token: &Token) -> String {
    match token {
        Token::Name { text, .. } => format!("{:?}", short(text)),
        Token::Arrow => "->".to_owned(),
        Token::Line => "--".to_owned(),
        Token::Punctuation(sign) => sign.to_string(),
    }
}
