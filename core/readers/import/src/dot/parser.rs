//! The parser of Graphviz DOT, in which each vertex describes a task. Subgraphs are kept on an
//! explicit stack, so that their depth has a bound.

use super::Attributes;
use super::lexer::{Lexer, Token};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::hint::truncate_for_message;
use switchyard_base::order::CollectOrdered as _;
use switchyard_base::yaml::{ReadError, SourcePosition};
use switchyard_scenario::LISTED_TASKS_MAX;
use switchyard_text::{Message, message, phrase};

/// The maximum nesting depth of subgraphs.
const DEPTH_MAX: usize = 64;
/// The keywords that begin a statement.
const STATEMENT_KEYWORDS: [&str; 4] = ["subgraph", "node", "edge", "graph"];
/// The maximum number of edges. An edge between two subgraphs counts once per pair of vertices.
const EDGES_MAX: usize = 1_000_000;

#[derive(Default)]
pub(super) struct Graph {
    pub name: String,
    pub attributes: Attributes,
    /// The vertices, excluding those of a legend subgraph.
    pub vertices: Vec<Vertex>,
    pub has_legend: bool,
}

pub(super) struct Vertex {
    pub name: String,
    /// The indices of the vertices that have an edge to this one.
    pub predecessors: BTreeSet<usize>,
    pub attributes: Attributes,
}

pub(super) fn parse(text: &str) -> Result<Graph, ReadError> {
    let mut parser = Parser {
        tokens: Lexer::new(text),
        next: None,
        graph: Graph::default(),
        vertex_indices: BTreeMap::new(),
        edge_count: 0,
        legend: BTreeSet::new(),
        subgraphs: vec![Subgraph::default()],
        subgraph_indices: BTreeMap::new(),
    };
    parser.read()?;
    parser.graph.has_legend = !parser.legend.is_empty();
    Ok(without_vertices(parser.graph, &parser.legend))
}

struct Parser<'a> {
    tokens: Lexer<'a>,
    /// The lookahead token, which has been peeked at but not consumed.
    next: Option<(Token, SourcePosition)>,
    graph: Graph,
    vertex_indices: BTreeMap<String, usize>,
    edge_count: usize,
    /// The indices of the vertices in a legend subgraph.
    legend: BTreeSet<usize>,
    /// The graph itself, followed by its subgraphs.
    subgraphs: Vec<Subgraph>,
    /// The index in `subgraphs` for the index of a parent and a name.
    subgraph_indices: BTreeMap<(usize, String), usize>,
}

/// The contents of a subgraph's bodies so far. A subgraph with a name can be opened again.
#[derive(Default)]
struct Subgraph {
    /// The default attributes of vertices that the subgraph itself sets.
    defaults: Attributes,
    members: BTreeSet<usize>,
}

/// Removes the vertices with the indices in `removed`, and renumbers the rest.
fn without_vertices(mut graph: Graph, removed: &BTreeSet<usize>) -> Graph {
    if removed.is_empty() {
        return graph;
    }
    let new_index = |vertex: usize| vertex - removed.range(..vertex).count();
    let mut positions = 0..;
    graph.vertices.retain(|_| positions.next().is_some_and(|vertex| !removed.contains(&vertex)));
    for vertex in &mut graph.vertices {
        vertex.predecessors = vertex
            .predecessors
            .iter()
            .filter(|other| !removed.contains(other))
            .map(|other| new_index(*other))
            .collect_ordered();
    }
    graph
}

/// The parser's state for one graph or subgraph body between braces.
#[derive(Default)]
struct Block {
    /// The index in `Parser::subgraphs`.
    subgraph: usize,
    /// Whether the block is the legend that CMake adds to its graphs.
    is_legend: bool,
    /// The default attributes of vertices declared from this point on.
    defaults: Attributes,
    /// The indices of the vertices mentioned in the block.
    members: BTreeSet<usize>,
    /// The statement that is being parsed in the block.
    chain: Chain,
}

/// A partly parsed statement such as `a -> {b c}`, with the set of vertices of each endpoint so
/// far.
#[derive(Default)]
struct Chain {
    endpoints: Vec<BTreeSet<usize>>,
    /// Whether an endpoint is a list such as `a, b`.
    has_list: bool,
}

impl<'a> Parser<'a> {
    fn take(&mut self) -> Result<Option<(Token, SourcePosition)>, ReadError> {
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

    /// Consumes the next token if it is `keyword`, ignoring case. Returns whether it did.
    fn eat_keyword(&mut self, keyword: &str) -> Result<bool, ReadError> {
        let is_next = self.peek()?.is_some_and(|token| is_keyword(token, keyword));
        if is_next {
            self.next = None;
        }
        Ok(is_next)
    }

    fn expected<T>(&mut self, description: impl Into<Message>) -> Result<T, ReadError> {
        let description = description.into();
        Err(match self.take()? {
            Some((token, position)) => ReadError::at(
                position,
                message!(
                    "{} where {description} was expected",
                    "这里是{}，应为{description}",
                    format_token(&token)
                ),
            ),
            None => ReadError::unlocated(message!(
                "the file ends where {description} was expected",
                "文件到此结束，而这里应为{description}"
            )),
        })
    }

    /// Parses a name, if one is next, and concatenates strings joined by `+`.
    fn name(&mut self) -> Result<Option<(String, SourcePosition)>, ReadError> {
        if !matches!(self.peek()?, Some(Token::Name { .. })) {
            return Ok(None);
        }
        let Some((Token::Name { mut text, .. }, position)) = self.take()? else { return Ok(None) };
        while self.eat(&Token::Punctuation('+'))? {
            match self.take()? {
                Some((Token::Name { text: suffix, .. }, _)) => text.push_str(&suffix),
                _ => {
                    return Err(ReadError::at(
                        position,
                        phrase!("a text was expected after +", "+ 后面应为文本"),
                    ));
                }
            }
        }
        Ok(Some((text, position)))
    }

    fn read(&mut self) -> Result<(), ReadError> {
        self.eat_keyword("strict")?;
        if self.eat_keyword("graph")? {
            return Err(ReadError::unlocated(phrase!(
                "this graph is undirected: expected digraph, with arrows ->",
                "这个图的边没有方向：应为 digraph，并使用箭头 ->"
            )));
        }
        if !self.eat_keyword("digraph")? {
            return self.expected(Message::verbatim("digraph"));
        }
        if let Some((name, _)) = self.name()? {
            self.graph.name = name;
        }
        if !self.eat(&Token::Punctuation('{'))? {
            return self.expected(Message::verbatim("{"));
        }

        let mut blocks = vec![Block::default()];
        while let Some(block) = blocks.last_mut() {
            if self.eat(&Token::Punctuation(';'))? || self.eat(&Token::Punctuation(','))? {
                continue;
            }
            if self.eat(&Token::Punctuation('}'))? {
                let Block { subgraph, members, is_legend, .. } = std::mem::take(block);
                blocks.pop();
                if is_legend {
                    self.legend.extend(&members);
                }
                let Some(outer) = blocks.last_mut() else { break };
                outer.members.extend(&members);
                let has_edge =
                    !outer.chain.endpoints.is_empty() || self.peek()? == Some(&Token::Arrow);
                let endpoint = self.close_subgraph(subgraph, members, has_edge)?;
                outer.chain.endpoints.push(endpoint);
                self.after_endpoint(&mut blocks)?;
                continue;
            }
            self.statement(&mut blocks)?;
        }

        match self.take()? {
            None => Ok(()),
            // A second graph would be a separate scenario.
            Some((_, position)) => Err(ReadError::at(
                position,
                phrase!(
                    "something follows the graph: expected one only",
                    "图的后面还有内容：只能有一个图"
                ),
            )),
        }
    }

    fn statement(&mut self, blocks: &mut Vec<Block>) -> Result<(), ReadError> {
        if self.open_subgraph(blocks)? {
            return Ok(());
        }

        for (keyword, sets_defaults) in [("node", true), ("edge", false), ("graph", false)] {
            if self.eat_keyword(keyword)? {
                let attributes = self.attributes()?;
                if keyword == "graph" && blocks.len() == 1 {
                    self.graph.attributes.extend(attributes);
                } else if sets_defaults && let Some(block) = blocks.last_mut() {
                    self.subgraphs[block.subgraph].defaults.extend(attributes.clone());
                    block.defaults.extend(attributes);
                }
                return Ok(());
            }
        }

        let Some((name, _)) = self.name()? else {
            return self.expected(phrase!("a vertex, an arrow or }", "顶点、箭头或 }"));
        };
        if self.eat(&Token::Punctuation('='))? {
            return match self.name()? {
                Some(value) => {
                    if blocks.len() == 1 {
                        self.graph.attributes.insert(name, value);
                    }
                    Ok(())
                }
                None => self.expected(phrase!("a value", "值")),
            };
        }

        self.add_endpoint(name, blocks)?;
        self.after_endpoint(blocks)
    }

    /// Opens a subgraph if one starts here, as a statement or as an edge endpoint. Returns whether
    /// it did.
    fn open_subgraph(&mut self, blocks: &mut Vec<Block>) -> Result<bool, ReadError> {
        let has_keyword = self.eat_keyword("subgraph")?;
        let name = if has_keyword { self.name()?.map(|(name, _)| name) } else { None };
        let is_legend = name.as_deref() == Some("clusterLegend");
        if !self.eat(&Token::Punctuation('{'))? {
            return if has_keyword { self.expected(Message::verbatim("{")) } else { Ok(false) };
        }
        if blocks.len() > DEPTH_MAX {
            return Err(ReadError::unlocated(message!(
                "subgraphs nested more than {DEPTH_MAX} deep",
                "子图嵌套超过 {DEPTH_MAX} 层"
            )));
        }

        let Some(parent) = blocks.last() else { return Ok(true) };
        let mut subgraph = self.subgraphs.len();
        if let Some(name) = name {
            subgraph = *self.subgraph_indices.entry((parent.subgraph, name)).or_insert(subgraph);
        }
        if subgraph == self.subgraphs.len() {
            self.subgraphs.push(Subgraph::default());
        }

        let mut defaults = parent.defaults.clone();
        defaults.extend(self.subgraphs[subgraph].defaults.clone());
        blocks.push(Block { subgraph, defaults, is_legend, ..Block::default() });
        Ok(true)
    }

    /// Records the `members` of one body of a subgraph, and returns its vertices as an endpoint. If
    /// the subgraph `has_edge`, they include those of its earlier bodies.
    fn close_subgraph(
        &mut self,
        subgraph: usize,
        members: BTreeSet<usize>,
        has_edge: bool,
    ) -> Result<BTreeSet<usize>, ReadError> {
        let earlier_count = self.subgraphs[subgraph].members.len();
        self.subgraphs[subgraph].members.extend(&members);
        if !has_edge {
            return Ok(members);
        }
        // Copying takes time even if the edge's other end is empty, so it counts towards the limit.
        self.count_edges(earlier_count)?;
        Ok(self.subgraphs[subgraph].members.clone())
    }

    fn count_edges(&mut self, count: usize) -> Result<(), ReadError> {
        self.edge_count += count;
        if self.edge_count > EDGES_MAX {
            return Err(ReadError::unlocated(message!(
                "more than {EDGES_MAX} arrows",
                "箭头超过 {EDGES_MAX} 个"
            )));
        }
        Ok(())
    }

    /// Adds the vertex `name`, and those that follow it after commas, as one endpoint of the
    /// current statement.
    fn add_endpoint(&mut self, name: String, blocks: &mut [Block]) -> Result<(), ReadError> {
        let Some(block) = blocks.last_mut() else { return Ok(()) };
        let mut vertices = BTreeSet::new();
        vertices.insert(self.add_vertex(name, block)?);
        while self.eat(&Token::Punctuation(','))? {
            // A comma that no vertex follows is taken as the end of the statement.
            let begins_statement = self.peek()?.is_some_and(|token| {
                STATEMENT_KEYWORDS.iter().any(|keyword| is_keyword(token, keyword))
            });
            if begins_statement {
                break;
            }
            let Some((name, _)) = self.name()? else { break };
            vertices.insert(self.add_vertex(name, block)?);
            block.chain.has_list = true;
        }
        block.chain.endpoints.push(vertices);
        Ok(())
    }

    /// Adds the vertex `name` to `block`, creating it if it is new. Returns its index.
    fn add_vertex(&mut self, name: String, block: &mut Block) -> Result<usize, ReadError> {
        // Skip the optional port and compass point.
        for _ in 0..2 {
            if self.eat(&Token::Punctuation(':'))? && self.name()?.is_none() {
                return self.expected(phrase!("a port", "端口"));
            }
        }

        let vertex = match self.vertex_indices.get(&name) {
            Some(index) => *index,
            None => {
                let index = self.graph.vertices.len();
                if index == LISTED_TASKS_MAX {
                    return Err(ReadError::unlocated(message!(
                        "more than {LISTED_TASKS_MAX} vertices",
                        "顶点超过 {LISTED_TASKS_MAX} 个"
                    )));
                }
                self.vertex_indices.insert(name.clone(), index);
                self.graph.vertices.push(Vertex {
                    name,
                    predecessors: BTreeSet::new(),
                    attributes: block.defaults.clone(),
                });
                index
            }
        };

        block.members.insert(vertex);
        Ok(vertex)
    }

    /// Parses the rest of a statement after an endpoint: any further edges, then the attributes.
    fn after_endpoint(&mut self, blocks: &mut Vec<Block>) -> Result<(), ReadError> {
        while self.eat(&Token::Arrow)? {
            if self.open_subgraph(blocks)? {
                return Ok(()); // Parsing resumes when the subgraph closes.
            }
            match self.name()? {
                Some((name, _)) => self.add_endpoint(name, blocks)?,
                None => return self.expected(phrase!("a vertex", "顶点")),
            }
        }
        if self.peek()? == Some(&Token::UndirectedEdge) {
            return self.expected(phrase!("an arrow ->", "箭头 ->"));
        }

        let attributes = self.attributes()?;
        let Some(block) = blocks.last_mut() else { return Ok(()) };
        let Chain { endpoints, has_list } = std::mem::take(&mut block.chain);
        if let [only] = &endpoints[..]
            && (has_list || only.len() == 1)
        {
            for vertex in only {
                self.graph.vertices[*vertex].attributes.extend(attributes.clone());
            }
        }

        for pair in endpoints.windows(2) {
            for to in &pair[1] {
                self.count_edges(pair[0].len())?;
                self.graph.vertices[*to].predecessors.extend(&pair[0]);
            }
        }
        Ok(())
    }

    /// Parses any number of attribute lists, such as `[a=b, c=d; e] [f=g]`.
    fn attributes(&mut self) -> Result<Attributes, ReadError> {
        let mut attributes = Attributes::new();
        while self.eat(&Token::Punctuation('['))? {
            while !self.eat(&Token::Punctuation(']'))? {
                if self.eat(&Token::Punctuation(';'))? || self.eat(&Token::Punctuation(','))? {
                    continue;
                }
                let Some((name, position)) = self.name()? else {
                    return self.expected(phrase!("an attribute or ]", "属性或 ]"));
                };
                let value = if self.eat(&Token::Punctuation('='))? {
                    match self.name()? {
                        Some(value) => value,
                        None => return self.expected(phrase!("a value", "值")),
                    }
                } else {
                    ("true".to_owned(), position)
                };
                attributes.insert(name, value);
            }
        }
        Ok(attributes)
    }
}

/// Returns whether `token` is `keyword` without quotes, ignoring case.
fn is_keyword(token: &Token, keyword: &str) -> bool {
    matches!(token, Token::Name { text, is_bare: true } if text.eq_ignore_ascii_case(keyword))
}

fn format_token(token: &Token) -> String {
    match token {
        Token::Name { text, .. } => format!("{:?}", truncate_for_message(text)),
        Token::Arrow => "->".to_owned(),
        Token::UndirectedEdge => "--".to_owned(),
        Token::Punctuation(sign) => sign.to_string(),
    }
}
