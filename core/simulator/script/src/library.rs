//! The functions that a script can call: Rhai's for numbers, ranges, lists and maps, and our own
//! wherever Rhai's would differ between hosts (mathematics, sorting by a comparison) or allocate
//! before they check a bound (strings).

use crate::context;
use crate::data::{ENTRIES_MAX, SharedRecord, copy_cost};
use crate::faults::to_rhai_error;
use rhai::packages::{
    ArithmeticPackage, BasicArrayPackage, BasicIteratorPackage, BasicMapPackage,
    BasicStringPackage, LogicPackage, Package,
};
use rhai::{Array, Dynamic, Engine, EvalAltResult, FnPtr, NativeCallContext};
use switchyard_base::hint::nearest_word;
use switchyard_base::interpreter::{RecordKind, Slider, script_error};
use switchyard_text::{message, phrase};

/// A bound just under `i64::MAX`, for converting floats to integers.
const INTEGER_LIMIT: f64 = 9e18;

pub type RhaiResult<T> = Result<T, Box<EvalAltResult>>;

pub fn register(engine: &mut Engine) {
    ArithmeticPackage::new().register_into_engine(engine);
    LogicPackage::new().register_into_engine(engine);
    BasicIteratorPackage::new().register_into_engine(engine);
    BasicStringPackage::new().register_into_engine(engine);
    BasicArrayPackage::new().register_into_engine(engine);
    BasicMapPackage::new().register_into_engine(engine);

    register_maths(engine);
    register_records(engine);
    engine.register_fn("param", param);
    engine.register_fn("random", || with_rng(|rng| rng.next_f64()));
    engine.register_fn("random", |below: Dynamic| match to_integer(to_number(&below)?)? {
        below @ 1.. => with_rng(|rng| rng.below(below.cast_unsigned()).cast_signed()),
        _ => Err(to_rhai_error(script_error(
            0,
            phrase!("random(n) needs an n of at least 1", "random(n) 的 n 至少为 1"),
        ))),
    });

    engine.register_fn("starts_with", |text: &str, start: &str| text.starts_with(start));
    engine.register_fn("len", |text: &str| text.chars().count() as i64);
    engine.register_fn("pad", pad);
    for name in ["sort", "sort_by"] {
        engine.register_fn(name, |cx: NativeCallContext, list: &mut Array, compare: FnPtr| {
            sort(&cx, list, &compare)
        });
    }
    for name in ["order", "order_by"] {
        engine.register_fn(name, |cx: NativeCallContext, mut list: Array, compare: FnPtr| {
            sort(&cx, &mut list, &compare).map(|()| list)
        });
    }
}

fn to_number(value: &Dynamic) -> RhaiResult<f64> {
    let number = value.as_float().or_else(|_| value.as_int().map(|integer| integer as f64));
    number.map_err(|_| {
        to_rhai_error(script_error(
            0,
            phrase!("this function takes numbers", "这个函数的参数须是数"),
        ))
    })
}

fn to_integer(number: f64) -> RhaiResult<i64> {
    if number.abs() < INTEGER_LIMIT {
        Ok(number as i64)
    } else {
        Err(to_rhai_error(script_error(
            0,
            message!("{number} is not a whole number", "{number} 不是整数"),
        )))
    }
}

fn register_maths(engine: &mut Engine) {
    type Function = (&'static str, fn(f64) -> f64);
    let real: [Function; 8] = [
        ("sqrt", libm::sqrt),
        ("exp", libm::exp),
        ("ln", libm::log),
        ("log2", libm::log2),
        ("log10", libm::log10),
        ("sin", libm::sin),
        ("cos", libm::cos),
        ("to_float", |x| x),
    ];
    for (name, function) in real {
        engine.register_fn(name, move |x: Dynamic| to_number(&x).map(function));
    }
    let rounding: [Function; 4] = [
        ("floor", libm::floor),
        ("ceil", libm::ceil),
        ("round", libm::round),
        ("to_int", libm::trunc),
    ];
    for (name, function) in rounding {
        engine.register_fn(name, move |x: Dynamic| to_integer(function(to_number(&x)?)));
    }
    engine.register_fn("pow", |x: Dynamic, y: Dynamic| -> RhaiResult<f64> {
        Ok(libm::pow(to_number(&x)?, to_number(&y)?))
    });
}

/// Registers field access for records: the read-only tasks, nodes and metrics that a script
/// receives.
fn register_records(engine: &mut Engine) {
    engine.register_type_with_name::<SharedRecord>("record");
    for name in RecordKind::ALL.iter().flat_map(|kind| kind.fields()) {
        engine.register_get(name, move |record: &mut SharedRecord| field(record, name));
    }
    // Rhai tries the indexer for a property without a getter.
    engine.register_indexer_get(|record: &mut SharedRecord, name: &str| field(record, name));
    engine.register_fn("==", |a: SharedRecord, b: SharedRecord| a.is_same(&b));
    engine.register_fn("!=", |a: SharedRecord, b: SharedRecord| !a.is_same(&b));
}

fn field(record: &SharedRecord, name: &str) -> RhaiResult<Dynamic> {
    record.field(name).ok_or_else(|| {
        let kind = record.kind();
        let name = switchyard_base::hint::truncate_for_message(name);
        let fault = script_error(
            0,
            message!("{} has no field {name:?}", "{} 没有字段“{name}”", kind.name()),
        );
        to_rhai_error(fault.with_suggestion(&name, nearest_word(&name, kind.fields())))
    })
}

fn with_rng<T>(draw: impl FnOnce(&mut switchyard_base::rng::Rng) -> T) -> RhaiResult<T> {
    context::with_current(|context| context.rng.as_mut().map(draw)).ok_or_else(|| {
        to_rhai_error(script_error(
            0,
            phrase!(
                "random numbers cannot be drawn here; a queue draws them in fn enqueued(task, now)",
                "这里不能取随机数；队列脚本请在 fn enqueued(task, now) 中取"
            ),
        ))
    })
}

/// Declares the constant that is being defined as an adjustable parameter (a `Slider`), and returns
/// its value.
fn param(default: Dynamic, min: Dynamic, max: Dynamic) -> RhaiResult<f64> {
    let is_integer = default.is_int() && min.is_int() && max.is_int();
    let default = to_number(&default)?;
    let min = to_number(&min)?;
    let max = to_number(&max)?;
    if !(min..=max).contains(&default) || !(max - min).is_finite() {
        let message = message!(
            "param({default}, {min}, {max}): expected finite numbers with min <= default <= max",
            "param({default}, {min}, {max})：应为有限的数，且最小值 <= 默认值 <= 最大值"
        );
        return Err(to_rhai_error(script_error(0, message)));
    }

    let declared = context::with_current(|context| {
        let top_level = context.top_level.as_mut()?;
        let name = top_level.current_constant.take()?;
        let value = top_level
            .params
            .iter()
            .find(|(key, _)| *key == name)
            .map_or(default, |(_, value)| *value);
        top_level.sliders.push(Slider::new(name.clone(), [value, min, max], is_integer));
        Some((name, value))
    });

    let message = match declared {
        Some((_, value)) if (min..=max).contains(&value) => return Ok(value),
        Some((name, value)) => message!(
            "the parameter {name} is {value}: expected {min} to {max}",
            "参数 {name} 的值是 {value}：应为 {min} 到 {max}"
        ),
        None => {
            message!(
                "a parameter is declared outside functions, as const name = param(default, min, \
                 max);",
                "参数须在函数之外声明：const 名字 = param(默认值, 最小值, 最大值);"
            )
        }
    };
    Err(to_rhai_error(script_error(0, message)))
}

/// Pads `list` to `length`, charging the call's operation budget for each added entry. Rhai's own
/// `pad` fills a whole list in one operation.
fn pad(list: &mut Array, length: i64, entry: Dynamic) -> RhaiResult<()> {
    let added =
        length.clamp(0, ENTRIES_MAX as i64 + 1).cast_unsigned().saturating_sub(list.len() as u64);
    context::with_current(|context| {
        context.spend_operations(added * (1 + copy_cost(&entry).unwrap_or(0)))
    })?;
    list.resize(list.len() + added as usize, entry);
    Ok(())
}

/// Sorts `list` by binary insertion. The standard library's sort compares in an order that depends
/// on the pointer size, and may panic if `compare` is not a total order.
fn sort(cx: &NativeCallContext, list: &mut Array, compare: &FnPtr) -> RhaiResult<()> {
    for next in 1..list.len() {
        let mut low = 0;
        let mut high = next;
        while low < high {
            let middle = low.midpoint(high);
            let order: Dynamic =
                compare.call_within_context(cx, (list[next].clone(), list[middle].clone()))?;
            if order.as_bool().or_else(|_| to_number(&order).map(|order| order < 0.0))? {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        list[low..=next].rotate_right(1);
    }
    Ok(())
}
