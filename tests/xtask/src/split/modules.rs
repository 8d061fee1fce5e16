//! Emission of each part as a wasm module.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use anyhow::Result;
use walrus::{
    ConstExpr, ElementItems, ElementKind, FunctionBuilder, FunctionId, FunctionKind, GlobalKind, ImportedFunction,
    InstrLocId, MemoryId, Module, TableId, TypeId, ValType,
    ir::{Call, CallIndirect, Const, Instr, InstrSeq, UnaryOp, Value, VisitorMut, dfs_pre_order_mut},
};

use super::{
    LOADER, NEXT, Program, Seams,
    data::{Data, address, written},
};

/// The module that later parts import: the first part's exports.
const FIRST: &str = "first";
/// What the loader knows the table of functions by.
const TABLE: &str = "table";

/// What the first part calls a global or a table for the others. Its functions go by their slots alone.
fn name(kind: char, number: usize) -> String {
    format!("{kind}{number}")
}

/// The first part: stand-ins for what is in the others, and exports for them.
pub fn first(mut program: Program, seams: &Seams, data: &Data) -> Result<Vec<u8>> {
    seams.resize(&mut program);
    let own: Vec<_> = (0..seams.of.len()).filter(|place| seams.of[*place] == 0).collect();
    let mut calls: BTreeMap<usize, usize> = BTreeMap::new();
    own.iter().flat_map(|place| program.calls(*place)).for_each(|called| *calls.entry(called).or_default() += 1);
    let (functions, table) = (program.functions, program.table);
    let module = &mut program.module;
    let tables: Vec<_> = module.tables.iter().map(|table| table.id()).collect();
    let globals: Vec<_> = module.globals.iter().map(|global| global.id()).collect();
    let ty = module.types.add(&[ValType::I32], &[]);
    let (load, _) = module.add_import_func(LOADER.0, LOADER.1, ty);
    let mut ensures = vec![load];
    for part in 1..data.runs.len() {
        let loaded = module.globals.add_local(ValType::I32, true, false, ConstExpr::Value(Value::I32(0)));
        module.exports.add(&name('p', part), loaded);
        let mut ensure = FunctionBuilder::new(&mut module.types, &[], &[]);
        let number = i32::try_from(part)?;
        ensure.func_body().global_get(loaded).unop(UnaryOp::I32Eqz).if_else(
            None,
            |then| {
                then.i32_const(number).call(load);
            },
            |_| {},
        );
        ensures.push(ensure.finish(Vec::new(), &mut module.funcs));
        module.exports.add(&name('e', part), ensures[part]);
    }
    for place in &seams.stand_ins {
        stand_in(module, functions[*place], ensures[seams.of[*place]], (table, seams.slots[place][0]));
    }
    let once = calls.into_iter().filter(|(place, calls)| seams.of[*place] > 0 && *calls == 1).map(|(place, _)| {
        let id = functions[place];
        (id, (ensures[seams.of[place]], seams.slots[&place][0], module.funcs.get(id).ty()))
    });
    let mut direct = Direct { table, once: once.collect() };
    for place in own {
        let function = module.funcs.get_mut(functions[place]).kind.unwrap_local_mut();
        dfs_pre_order_mut(&mut direct, function, function.entry_block());
    }
    fill_first(module, table, &functions, seams, data)?;
    for (number, global) in globals.into_iter().enumerate() {
        module.exports.add(&name('g', number), global);
    }
    module.exports.add(TABLE, table);
    for (number, table) in tables.into_iter().enumerate() {
        module.exports.add(&name('t', number), table);
    }
    let segments: Vec<_> = module.data.iter().map(|data| data.id()).collect();
    for (start, bytes) in &data.runs[0] {
        for id in &segments {
            let data = module.data.get_mut(*id);
            let Some(offset) = address(&data.kind).and_then(|address| start.checked_sub(address)) else { continue };
            if let Some(there) = data.value.get_mut(offset as usize..offset as usize + bytes.len()) {
                there.fill(0);
            }
        }
    }
    let memory = module.get_memory_id()?;
    for id in segments {
        let Some(start) = address(&module.data.get(id).kind) else { continue };
        let bytes = std::mem::take(&mut module.data.get_mut(id).value);
        module.data.delete(id);
        module.memories.get_mut(memory).data_segments.remove(&id);
        for run in written(&bytes) {
            add_data(module, memory, start + u32::try_from(run.start)?, bytes[run].to_vec());
        }
    }
    Ok(finished(program.module))
}

/// Fills the first part's table: the program's own slots, and those of the functions that later parts import.
fn fill_first(module: &mut Module, table: TableId, functions: &[FunctionId], seams: &Seams, data: &Data) -> Result<()> {
    let mut trap = FunctionBuilder::new(&mut module.types, &[], &[]);
    trap.func_body().unreachable();
    // The same function in every slot that waits is shorter than a segment for each run between them.
    let trap = trap.finish(Vec::new(), &mut module.funcs);
    let mut slots = BTreeMap::new();
    for element in module.elements.iter() {
        let (start, items) = super::filled(element, table)?;
        slots.extend((start..).zip(items.iter().copied()));
    }
    for (place, own) in &seams.slots {
        slots.extend(own.iter().filter(|slot| seams.waits(data, *place, **slot)).map(|slot| (*slot, trap)));
    }
    slots.extend(seams.shared.iter().map(|place| (seams.slots[place][0], functions[*place])));
    fill(module, table, slots);
    Ok(())
}

/// Writes what a stand-in does in the place of the call, for functions that are called once.
struct Direct {
    table: TableId,
    /// For each of them: what loads its part, its slot, and its type.
    once: HashMap<FunctionId, (FunctionId, u32, TypeId)>,
}

impl VisitorMut for Direct {
    fn start_instr_seq_mut(&mut self, block: &mut InstrSeq) {
        for (instr, at) in std::mem::take(&mut block.instrs) {
            let called = if let Instr::Call(call) = &instr { self.once.get(&call.func) } else { None };
            let Some(&(ensure, slot, ty)) = called else {
                block.instrs.push((instr, at));
                continue;
            };
            let slot = Const { value: Value::I32(slot.cast_signed()) };
            let instrs = [Call { func: ensure }.into(), slot.into(), CallIndirect { ty, table: self.table }.into()];
            block.instrs.extend(instrs.map(|instr| (instr, InstrLocId::default())));
        }
    }
}

/// Replaces a function by one that lets `ensure` load its part, and calls what stands in its slot then.
fn stand_in(module: &mut Module, function: FunctionId, ensure: FunctionId, (table, slot): (TableId, u32)) {
    let ty = module.funcs.get(function).ty();
    let (params, results) = module.types.params_results(ty);
    let (params, results) = (params.to_vec(), results.to_vec());
    let locals: Vec<_> = params.iter().map(|ty| module.locals.add(*ty)).collect();
    let mut builder = FunctionBuilder::new(&mut module.types, &params, &results);
    let mut body = builder.func_body();
    body.call(ensure);
    for local in &locals {
        body.local_get(*local);
    }
    body.i32_const(slot.cast_signed()).call_indirect(ty, table);
    module.funcs.get_mut(function).kind = FunctionKind::Local(builder.local_func(locals));
}

/// A later part: its own functions, its constants, and its places in the table.
pub fn later(mut program: Program, part: usize, seams: &Seams, data: &Data) -> Result<Vec<u8>> {
    seams.resize(&mut program);
    let own = |place: &usize| seams.of[*place] == part;
    let places = 0..program.functions.len();
    // A part fills the slots of its own functions. One of them also puts stand-ins into those that have waited for it.
    let slots = seams.stand_ins.iter().flat_map(|place| seams.slots[place].iter().map(|slot| (*slot, *place)));
    let slots: Vec<_> =
        slots.filter(|(slot, place)| own(place) || part == NEXT && seams.waits(data, *place, *slot)).collect();
    let waiting = slots.iter().map(|(_, place)| *place);
    let wanted: BTreeSet<_> = places
        .filter(own)
        .flat_map(|place| program.calls(place))
        .chain(waiting)
        .filter(|called| !own(called))
        .collect();
    let (functions, table) = (program.functions, program.table);
    let module = &mut program.module;
    module.start = None;
    for id in module.exports.iter().map(|export| export.id()).collect::<Vec<_>>() {
        module.exports.delete(id);
    }
    for id in module.data.iter().map(|data| data.id()).collect::<Vec<_>>() {
        module.data.delete(id);
    }
    let ty = module.types.add(&[], &[]);
    let ensures: Vec<_> =
        (1..data.runs.len()).map(|other| module.add_import_func(FIRST, &name('e', other), ty).0).collect();
    for place in wanted {
        let id = functions[place];
        if let Some(other) = seams.of[place].checked_sub(1) {
            stand_in(module, id, ensures[other], (table, seams.slots[&place][0]));
            continue;
        }
        let ty = module.funcs.get(id).ty();
        let import = module.imports.add(FIRST, &seams.slots[&place][0].to_string(), id);
        module.funcs.get_mut(id).kind = FunctionKind::Import(ImportedFunction { import, ty });
    }
    for (number, id) in module.globals.iter().map(|global| global.id()).collect::<Vec<_>>().into_iter().enumerate() {
        let import = module.imports.add(FIRST, &name('g', number), id);
        module.globals.get_mut(id).kind = GlobalKind::Import(import);
    }
    for (number, id) in module.tables.iter().map(|table| table.id()).collect::<Vec<_>>().into_iter().enumerate() {
        let import = module.imports.add(FIRST, &name('t', number), id);
        let table = module.tables.get_mut(id);
        table.import = Some(import);
        table.elem_segments.clear();
    }
    let memory = module.get_memory_id()?;
    let import = module.imports.add(FIRST, "memory", memory);
    let kept = module.memories.get_mut(memory);
    kept.import = Some(import);
    kept.data_segments.clear();
    for (start, bytes) in &data.runs[part] {
        add_data(module, memory, *start, bytes.clone());
    }
    fill(module, table, slots.into_iter().map(|(slot, place)| (slot, functions[place])).collect());
    Ok(finished(program.module))
}

fn add_data(module: &mut Module, memory: MemoryId, start: u32, bytes: Vec<u8>) {
    let offset = ConstExpr::Value(Value::I32(start.cast_signed()));
    let id = module.data.add(walrus::DataKind::Active { memory, offset }, bytes);
    module.memories.get_mut(memory).data_segments.insert(id);
}

/// Has a module put these functions into the table, and no others.
fn fill(module: &mut Module, table: TableId, slots: BTreeMap<u32, FunctionId>) {
    for id in module.elements.iter().map(|element| element.id()).collect::<Vec<_>>() {
        module.elements.delete(id);
    }
    module.tables.get_mut(table).elem_segments.clear();
    let mut runs: Vec<(u32, Vec<FunctionId>)> = Vec::new();
    for (slot, id) in slots {
        match runs.last_mut() {
            Some((start, items)) if *start + items.len() as u32 == slot => items.push(id),
            _ => runs.push((slot, vec![id])),
        }
    }
    for (start, items) in runs {
        let offset = ConstExpr::Value(Value::I32(start.cast_signed()));
        let id = module.elements.add(ElementKind::Active { table, offset }, ElementItems::Functions(items));
        module.tables.get_mut(table).elem_segments.insert(id);
    }
}

/// The module without what nothing uses, and without what only tools read.
pub fn finished(mut module: Module) -> Vec<u8> {
    for id in module.customs.iter().map(|(id, _)| id).collect::<Vec<_>>() {
        module.customs.delete(id);
    }
    walrus::passes::gc::run(&mut module);
    module.emit_wasm()
}
