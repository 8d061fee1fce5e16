//! Functions of random blocks, loops and branches do the same with and without their tails.

use walrus::{
    RefType,
    ir::{BinaryOp, UnaryOp},
};

use super::*;

/// Draws numbers below a bound.
struct Dice(u64);

impl Dice {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % bound
    }

    fn of<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())]
    }
}

/// Sums, and ways on that depend on them. Some loops never end.
fn statements(dice: &mut Dice, block: &mut InstrSeqBuilder<'_>, locals: &[LocalId], labels: &[InstrSeqId]) {
    let labels = [labels, &[block.id()]].concat();
    for _ in 0..2 + dice.below(7) {
        match dice.below(10) {
            0 | 1 if labels.len() < 4 => block.block(None, |block| statements(dice, block, locals, &labels)),
            2 if labels.len() < 4 => block.loop_(None, |block| statements(dice, block, locals, &labels)),
            3 | 4 => block.local_get(dice.of(locals)).unop(UnaryOp::I32Eqz).br_if(dice.of(&labels)),
            _ => block
                .local_get(dice.of(locals))
                .i32_const(dice.of(&[1, 2, 3]))
                .binop(BinaryOp::I32Add)
                .local_set(dice.of(locals)),
        };
    }
    match dice.below(8) {
        0 => block.br(dice.of(&labels)),
        1 => block.local_get(dice.of(locals)).br_table([dice.of(&labels), dice.of(&labels)].into(), dice.of(&labels)),
        2 => block.local_get(dice.of(locals)).return_(),
        _ => block,
    };
}

fn program(seed: u64) -> Result<Program> {
    let (mut module, mut dice) = (Module::default(), Dice(seed));
    module.tables.add_local(false, 0, None, RefType::FUNCREF);
    let locals: Vec<_> = (0..6).map(|_| module.locals.add(ValType::I32)).collect();
    let mut builder = FunctionBuilder::new(&mut module.types, &[ValType::I32; 2], &[ValType::I32]);
    let mut body = builder.func_body();
    for _ in 0..3 {
        body.block(None, |block| statements(&mut dice, block, &locals, &[]));
    }
    body.local_get(locals[2]);
    builder.name("switchyard".to_owned());
    builder.finish(locals[..2].to_vec(), &mut module.funcs);
    Program::read(&module.emit_wasm())
}

/// Runs functions, with sums modulo 4, and notes each sum.
#[derive(Default)]
struct Machine {
    stack: Vec<i32>,
    globals: HashMap<GlobalId, i32>,
    sums: Vec<i32>,
    turns: usize,
}

impl Machine {
    /// `None` when it does not end.
    fn call(&mut self, module: &Module, id: FunctionId) -> Option<()> {
        let function = module.funcs.get(id).kind.unwrap_local();
        let mut locals = function.args.iter().rev().map(|local| (*local, self.pop())).collect();
        self.run(module, function, function.entry_block(), &mut locals).map(drop)
    }

    /// Returns the block that was branched to, if any.
    fn run(
        &mut self,
        module: &Module,
        function: &LocalFunction,
        block: InstrSeqId,
        locals: &mut HashMap<LocalId, i32>,
    ) -> Option<Option<InstrSeqId>> {
        for (instr, _) in &function.block(block).instrs {
            let mut branch = None;
            match instr {
                Instr::Const(walrus::ir::Const { value: Value::I32(number) }) => self.stack.push(*number),
                Instr::LocalGet(get) => self.stack.push(*locals.entry(get.local).or_default()),
                Instr::LocalSet(set) => drop(locals.insert(set.local, self.pop())),
                Instr::GlobalGet(get) => self.stack.push(self.globals[&get.global]),
                Instr::GlobalSet(set) => *self.globals.entry(set.global).or_default() = self.pop(),
                Instr::Unop(_) => {
                    let is_zero = self.pop() == 0;
                    self.stack.push(is_zero.into());
                }
                Instr::Binop(_) => {
                    let sum = (self.pop() + self.pop()) % 4;
                    self.sums.push(sum);
                    self.stack.push(sum);
                }
                Instr::Call(call) => self.call(module, call.func)?,
                Instr::Block(Block { seq }) => {
                    branch = self.run(module, function, *seq, locals)?.filter(|to| to != seq)
                }
                Instr::Loop(Loop { seq }) => {
                    branch = Some(*seq);
                    while branch == Some(*seq) {
                        self.turns += 1;
                        (self.turns < 50).then_some(())?;
                        branch = self.run(module, function, *seq, locals)?;
                    }
                }
                Instr::BrIf(to) => branch = (self.pop() != 0).then_some(to.block),
                Instr::BrTable(to) => branch = Some(*to.blocks.get(self.pop() as usize).unwrap_or(&to.default)),
                Instr::Br(to) => branch = Some(to.block),
                Instr::Return(_) => branch = Some(function.entry_block()),
                other => panic!("{other:?} is run"),
            }
            if branch.is_some() {
                return Some(branch);
            }
        }
        Some(None)
    }

    fn pop(&mut self) -> i32 {
        self.stack.pop().unwrap()
    }
}

/// The sums and the result for each pair of arguments.
fn outcomes(program: &Program) -> Vec<(Vec<i32>, Vec<i32>)> {
    let outcome = |arguments: i32| {
        let mut machine = Machine { stack: vec![arguments / 4, arguments % 4], ..Machine::default() };
        machine.call(&program.module, program.functions[0]);
        (machine.sums, machine.stack)
    };
    (0..16).map(outcome).collect()
}

#[test]
fn a_function_does_the_same_without_its_tails() -> Result<()> {
    let mut moved = 0;
    for seed in 0..1_000 {
        let (mut program, mut dice) = (program(seed)?, Dice(!seed));
        let before = outcomes(&program);
        let ran = cuts(&program, 0).into_iter().filter(|_| dice.below(3) > 0).map(|(_, number)| (number, 0)).collect();
        let mut of = vec![0];
        move_out(&mut program, &mut of, &ran)?;
        assert_eq!(outcomes(&program), before, "seed {seed}");
        Module::from_buffer(&program.module.emit_wasm())?;
        moved += of.len() - 1;
    }
    assert!(moved > 500, "{moved} tails were moved");
    Ok(())
}

/// The parts of the tails of a function with this name. Its one tail calls a function of the part `called`, `surely` or not.
fn parts(name: &str, visit: Option<usize>, called: usize, surely: bool) -> Result<Vec<usize>> {
    let mut module = Module::default();
    module.tables.add_local(false, 0, None, RefType::FUNCREF);
    let other = FunctionBuilder::new(&mut module.types, &[], &[]).finish(Vec::new(), &mut module.funcs);
    let mut builder = FunctionBuilder::new(&mut module.types, &[], &[]);
    let entry = builder.name(name.to_owned()).func_body_id();
    let mut body = builder.func_body();
    body.i32_const(1).br_if(entry);
    for _ in 0..WORTH {
        body.i32_const(0).drop();
    }
    if !surely {
        body.i32_const(1).br_if(entry);
    }
    body.call(other);
    builder.finish(Vec::new(), &mut module.funcs);
    let (mut program, mut of) = (Program::read(&module.emit_wasm())?, vec![0, called]);
    let ran = cuts(&program, 0).into_iter().filter_map(|(_, number)| Some((number, visit?))).collect();
    move_out(&mut program, &mut of, &ran)?;
    Ok(of.split_off(2))
}

#[test]
fn a_tail_leaves_when_no_first_view_runs_it_and_no_click_waits_longer() -> Result<()> {
    let cases: [(_, &[usize]); 8] = [
        (("switchyard", Some(0), 0, true), &[]),
        (("switchyard", Some(1), 0, true), &[]),
        (("switchyard", Some(NEXT), 0, true), &[NEXT]),
        (("switchyard", None, NEXT + 1, false), &[NEXT]),
        (("switchyard", None, NEXT + 1, true), &[NEXT + 1]),
        (("alloc", None, 0, true), &[]),
        (("alloc", None, NEXT, false), &[]),
        (("alloc", None, NEXT, true), &[NEXT]),
    ];
    for (case @ (name, visit, called, surely), expected) in cases {
        assert_eq!(parts(name, visit, called, surely)?, expected, "{case:?}");
    }
    Ok(())
}
