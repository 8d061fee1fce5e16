//! Code splitting. The functions that a first view runs form one wasm module, the first *part*. The other parts share its
//! memory and function table, and are loaded lazily, when one of their functions is first called.
//!
//! A function of a later part has a stub where it is called, which loads its part and calls it through the table. So any
//! function can be in any part, whatever the source looks like: which ones are in the first is measured ([`visit`]), not
//! declared. Binaryen's `wasm-split` does the same but leaves all constants in the first part, and is a native program to
//! install; the crates that split Rust programs at `async` functions keep every policy in the first part, because a table names
//! them all. A function is never divided.
//! Constants go with the functions that refer to them, by what the linker tells ([`references`]).

mod data;
mod modules;
mod references;
pub mod visit;

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet, HashMap},
};

use anyhow::{Context, Result, bail, ensure};
use walrus::{
    ConstExpr, Element, ElementItems, ElementKind, ExportItem, FunctionId, LocalFunction, Module, RawCustomSection,
    TableId, ValType,
    ir::{Value, Visitor, dfs_in_order},
};
use wasmparser::{BinaryReader, CodeSectionReader, Parser};

use data::Data;
use references::References;

/// The module that the page's script gives: its one function loads the part with a number.
const LOADER: (&str, &str) = ("later", "load");

/// The part for the clicks that follow the first. It is loaded before the one after it, so it brings what both need.
const NEXT: usize = 3;

/// The id of the section that holds the bodies of functions.
const CODE_SECTION: u8 = 10;

/// The most instructions of a function that counts as small.
const HELPER: u64 = 150;

/// The functions that a function calls or refers to.
#[derive(Default)]
struct Calls(Vec<FunctionId>);

impl Visitor<'_> for Calls {
    fn visit_function_id(&mut self, function: &FunctionId) {
        self.0.push(*function);
    }
}

/// A program, and which functions it has itself, in an order that is the same whenever it is read.
struct Program {
    module: Module,
    functions: Vec<FunctionId>,
    place: HashMap<FunctionId, usize>,
    table: TableId,
}

impl Program {
    fn read(wasm: &[u8]) -> Result<Self> {
        let module = Module::from_buffer(wasm)?;
        let functions: Vec<_> = module.funcs.iter_local().map(|(id, _)| id).collect();
        let place = functions.iter().enumerate().map(|(place, id)| (*id, place)).collect();
        let table = module.tables.main_function_table()?.context("the program has a table of functions")?;
        Ok(Self { module, functions, place, table })
    }

    fn function(&self, place: usize) -> &LocalFunction {
        self.module.funcs.get(self.functions[place]).kind.unwrap_local()
    }

    /// The slots in the table of each function that is in it.
    fn slots(&self) -> Result<BTreeMap<usize, Vec<u32>>> {
        let mut slots: BTreeMap<usize, Vec<u32>> = BTreeMap::new();
        for element in self.module.elements.iter() {
            let (start, items) = filled(element, self.table)?;
            for (slot, id) in (start..).zip(items) {
                if let Some(place) = self.place.get(id) {
                    slots.entry(*place).or_default().push(slot);
                }
            }
        }
        Ok(slots)
    }

    /// The places of its own functions that one calls.
    fn calls(&self, place: usize) -> impl Iterator<Item = usize> {
        let (function, mut calls) = (self.function(place), Calls::default());
        dfs_in_order(&mut calls, function, function.entry_block());
        calls.0.into_iter().filter_map(|id| self.place.get(&id).copied())
    }
}

/// The first of the visits that ran each function.
fn ran(views: &[Vec<usize>]) -> HashMap<usize, usize> {
    views.iter().enumerate().rev().flat_map(|(part, view)| view.iter().map(move |number| (*number, part))).collect()
}

/// Moves the small functions that earlier parts call from the last part to the one before it. Which of them a visit runs is
/// chance (a vector grows, a number is padded, a frame is late), and none is worth waiting for the last part. `indirect` are the
/// functions that earlier parts may call through the table, such as the methods of their trait objects.
fn bring_helpers_forward(program: &Program, of: &mut [usize], indirect: Vec<usize>) {
    let mut open = indirect;
    open.extend((0..of.len()).filter(|place| of[*place] <= NEXT).flat_map(|place| program.calls(place)));
    while let Some(called) = open.pop() {
        if of[called] > NEXT && program.function(called).size() <= HELPER {
            of[called] = NEXT;
            open.extend(program.calls(called));
        }
    }
}

/// The functions to which those at `places` hold pointers.
fn pointed_to(program: &Program, references: &References, places: impl Iterator<Item = usize>) -> Result<Vec<usize>> {
    let names: BTreeSet<_> =
        places.filter_map(|place| program.module.funcs.get(program.functions[place]).name.as_deref()).collect();
    let reached = references.reached(|name| names.contains(name), false).slots;
    let slots = program.slots()?.into_iter();
    Ok(slots.filter(|(_, slots)| slots.iter().any(|slot| reached.contains(slot))).map(|(place, _)| place).collect())
}

/// The program in one part.
///
/// # Errors
/// When it is no wasm.
pub fn whole(wasm: &[u8]) -> Result<Vec<u8>> {
    Ok(modules::finished(Program::read(wasm)?.module))
}

/// The program with a call to the loader at the start of every function, with the function's place.
///
/// # Errors
/// When it is no wasm.
pub fn watched(wasm: &[u8]) -> Result<Vec<u8>> {
    let mut program = Program::read(wasm)?;
    let ty = program.module.types.add(&[ValType::I32], &[]);
    let (seen, _) = program.module.add_import_func(LOADER.0, LOADER.1, ty);
    for (place, id) in program.functions.iter().enumerate() {
        let builder = program.module.funcs.get_mut(*id).kind.unwrap_local_mut().builder_mut();
        builder.func_body().const_at(0, Value::I32(i32::try_from(place)?)).call_at(1, seen);
    }
    Ok(program.module.emit_wasm())
}

/// The parts of a program as wasm modules: one for each of `views`, which is what a visit of the [`watched`] program was told,
/// and one for the rest. Functions that the page's script calls are in the first part in any case. `linked` is the program as
/// the linker left it.
///
/// # Errors
/// When one of them is not what rustc, its linker and wasm-bindgen make.
pub fn split(wasm: &[u8], linked: &[u8], views: &[Vec<usize>]) -> Result<Vec<Vec<u8>>> {
    ensure!(views.len() == NEXT + 1, "the last visit is the one with clicks");
    let (program, ran) = (Program::read(wasm)?, ran(views));
    let mut of: Vec<_> = (0..program.functions.len()).map(|place| *ran.get(&place).unwrap_or(&views.len())).collect();
    let references = References::read(linked)?;
    bring_helpers_forward(&program, &mut of, pointed_to(&program, &references, ran.into_keys())?);
    for export in program.module.exports.iter() {
        if let ExportItem::Function(id) = export.item
            && let Some(place) = program.place.get(&id)
        {
            of[*place] = 0;
        }
    }
    let data = Data::shared(&program, &references, &of)?;
    let seams = Seams::between(&program, of)?;
    let mut parts = vec![modules::first(program, &seams, &data)?];
    for part in 1..=views.len() {
        let program = Program::read(&with_bodies(wasm, |place| seams.of[place] == part)?)?;
        parts.push(modules::later(program, part, &seams, &data)?);
    }
    Ok(parts)
}

/// The program with `unreachable` for the body of every function that is not `kept`. walrus cannot copy a module, and decoding
/// instructions is most of reading one: so each part decodes its own functions alone.
fn with_bodies(wasm: &[u8], kept: impl Fn(usize) -> bool) -> Result<Vec<u8>> {
    /// Its length, no locals, `unreachable`, `end`.
    const TRAP: [u8; 4] = [3, 0, 0x00, 0x0b];
    let (mut out, mut code) = (wasm.get(..8).context("a module has a header")?.to_vec(), Vec::new());
    for payload in Parser::new(0).parse_all(wasm) {
        let Some((id, range)) = payload?.as_section() else { continue };
        let mut content = &wasm[range];
        if id == CODE_SECTION {
            let bodies = CodeSectionReader::new(BinaryReader::new(content, 0))?;
            code.extend(leb128(bodies.count() as usize));
            for (place, body) in bodies.into_iter().enumerate() {
                let body = body?.as_bytes();
                code.extend(if kept(place) { [&leb128(body.len()), body].concat() } else { TRAP.to_vec() });
            }
            content = &code;
        }
        out.extend([&[id], &leb128(content.len())[..], content].concat());
    }
    Ok(out)
}

/// A length as wasm writes it, here always in five bytes.
fn leb128(number: usize) -> [u8; 5] {
    [0, 7, 14, 21, 28].map(|shift| (number >> shift) as u8 & 0x7f | if shift < 28 { 0x80 } else { 0 })
}

/// Puts styles into the part that is loaded before anything is shown that a first view is without: so nothing is ever shown
/// without them.
///
/// # Errors
/// When that part is no wasm.
pub fn add_styles(parts: &mut [Vec<u8>], styles: String) -> Result<()> {
    let mut module = Module::from_buffer(&parts[NEXT])?;
    module.customs.add(RawCustomSection { name: "styles".to_owned(), data: styles.into_bytes() });
    parts[NEXT] = module.emit_wasm();
    Ok(())
}

/// Where the parts meet.
struct Seams {
    /// The part of each function.
    of: Vec<usize>,
    /// The slots in the table of each function that is in it.
    slots: BTreeMap<usize, Vec<u32>>,
    /// How many slots there are.
    size: u32,
    /// Functions of later parts that are called from elsewhere.
    stand_ins: BTreeSet<usize>,
    /// Functions of the first part that later parts import. They are handed over in the table: an export has a name.
    shared: BTreeSet<usize>,
}

impl Seams {
    fn between(program: &Program, of: Vec<usize>) -> Result<Self> {
        let mut slots = program.slots()?;
        let mut stand_ins: BTreeSet<_> = slots.keys().copied().filter(|place| of[*place] > 0).collect();
        let mut shared = BTreeSet::new();
        for (place, part) in of.iter().enumerate() {
            for called in program.calls(place).filter(|called| of[*called] != *part) {
                if of[called] > 0 {
                    stand_ins.insert(called);
                } else {
                    shared.insert(called);
                }
            }
        }
        let mut size = u32::try_from(program.module.tables.get(program.table).initial)?;
        // In the order of the first part's own list, and then of its calls: numbers that count up pack well.
        let mut imported = Vec::from_iter(shared.iter().copied());
        imported.sort_by_cached_key(|place| Reverse(program.function(*place).size()));
        let called = (0..of.len()).filter(|place| of[*place] == 0).flat_map(|place| program.calls(place));
        for place in imported.into_iter().chain(called.filter(|place| of[*place] > 0)).chain(stand_ins.clone()) {
            slots.entry(place).or_insert_with(|| {
                size += 1;
                vec![size - 1]
            });
        }
        Ok(Self { of, slots, size, stand_ins, shared })
    }

    /// True for a slot of a later function that nothing before [`NEXT`] knows of: that part fills it.
    fn waits(&self, data: &Data, place: usize, slot: u32) -> bool {
        self.of[place] >= NEXT && data.late_slots.contains(&slot)
    }

    fn resize(&self, program: &mut Program) {
        let table = program.module.tables.get_mut(program.table);
        table.initial = u64::from(self.size);
        table.maximum = table.maximum.map(|maximum| maximum.max(u64::from(self.size)));
    }
}

/// The first slot that a segment fills, and with what.
fn filled(element: &Element, functions: TableId) -> Result<(u32, &[FunctionId])> {
    let ElementKind::Active { table, offset: ConstExpr::Value(Value::I32(offset)) } = &element.kind else {
        bail!("a table is filled in another way than before");
    };
    let (ElementItems::Functions(items), true) = (&element.items, *table == functions) else {
        bail!("a table is filled with something else than functions");
    };
    Ok((offset.cast_unsigned(), items))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_function_is_in_the_part_of_the_first_language_that_runs_it() {
        assert_eq!(ran(&[vec![0, 3], vec![0, 1]]), [(0, 0), (1, 1), (3, 0)].into());
    }

    #[test]
    fn a_small_method_of_a_trait_object_does_not_wait_for_the_last_part() -> Result<()> {
        let mut module = Module::default();
        module.tables.add_local(false, 0, None, walrus::RefType::FUNCREF);
        let mut add = |name: &str, calls: &[FunctionId]| {
            let mut function = walrus::FunctionBuilder::new(&mut module.types, &[], &[]);
            function.name(name.to_owned());
            calls.iter().for_each(|called| _ = function.func_body().call(*called));
            function.finish(Vec::new(), &mut module.funcs)
        };
        let (helper, other) = (add("helper", &[]), add("other", &[]));
        add("small", &[helper]);
        add("large", &[other; HELPER as usize + 1]);
        let program = Program::read(&module.emit_wasm())?;
        let place = |name| program.place[&program.module.funcs.by_name(name).expect("it was added")];
        let mut of = [NEXT + 1; 4];
        bring_helpers_forward(&program, &mut of, vec![place("small"), place("large")]);
        assert_eq!(["small", "helper", "large", "other"].map(|name| of[place(name)]), [NEXT, NEXT, NEXT + 1, NEXT + 1]);
        Ok(())
    }

    #[test]
    fn functions_of_other_parts_lose_their_bodies_and_keep_their_places() -> Result<()> {
        let mut module = Module::default();
        module.tables.add_local(false, 0, None, walrus::RefType::FUNCREF);
        for number in 0..3 {
            let mut function = walrus::FunctionBuilder::new(&mut module.types, &[], &[ValType::I32]);
            function.func_body().i32_const(number).drop().i32_const(number);
            function.finish(Vec::new(), &mut module.funcs);
        }
        let program = Program::read(&with_bodies(&module.emit_wasm(), |place| place == 1)?)?;
        assert_eq!([0, 1, 2].map(|place| program.function(place).size()), [1, 3, 1]);
        Ok(())
    }
}
