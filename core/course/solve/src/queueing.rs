//! Queueing theory exercises: the steady-state means of a station, by formula or by simulation.
//!
//! Rates and times may use any common time unit. W is the time in the system and Wq the time in the
//! queue; L and Lq are the corresponding numbers of jobs. With
//! `"simulate": {"samples": N, "seed": S}`, the metrics are measured in a simulation. M/M/1/K and
//! M/M/∞ reject that field.

mod formula;
mod model;
mod service;
mod simulate;

use super::Problem;
use super::answer::Answer;
use super::json_input::{JsonInput, quote_truncated};
use model::{Discipline, Model};
use service::ServiceDistribution;

/// The maximum number of servers in a station.
const SERVERS_MAX: i64 = 10_000;

/// The maximum number of priority classes in a station.
const CLASSES_MAX: usize = 100;

/// The time below which six decimals would leave too few digits.
const SHORT_TIME: f64 = 1e-3;

/// A station with its parameters.
enum Station {
    /// M/M/c: Poisson arrivals and `servers` exponential servers, first come, first served.
    /// `single` selects the outputs of M/M/1.
    Markov { arrival_rate: f64, service_rate: f64, servers: i64, single: bool },
    /// M/M/1/K: one server and at most `capacity` jobs in the system. Further arrivals are lost.
    Bounded { arrival_rate: f64, service_rate: f64, capacity: i64 },
    /// M/M/∞: unlimited servers.
    Unlimited { arrival_rate: f64, service_rate: f64 },
    /// M/G/1: Poisson arrivals, any service distribution, one server.
    General { arrival_rate: f64, service: ServiceDistribution, order: ServiceOrder },
    /// Classes of decreasing priority.
    PriorityClasses { classes: Vec<PriorityClass>, preemptive: bool },
}

/// The service discipline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ServiceOrder {
    FirstCome,
    /// Processor sharing: all jobs are served at once, with equal shares.
    ProcessorSharing,
    ShortestRemaining,
    ShortestJob,
}

struct PriorityClass {
    arrival_rate: f64,
    service: ServiceDistribution,
}

/// Returns the metrics of the case's `model` with its `params`, under the output key `expect`.
pub(super) fn solve(case: &JsonInput) -> Result<Answer, Problem> {
    let station = read_station(case)?;
    let load = station.load();
    if !matches!(station, Station::Bounded { .. } | Station::Unlimited { .. }) && load >= 1.0 {
        let message =
            format!("the load is {load}: expected less than 1, else the queue grows for ever");
        return Err(case.problem_at("params", message));
    }
    let metrics = match case.optional_field("simulate")? {
        Some(run) => simulate::measure(case, &station, &run),
        None => station.metrics().map_err(|message| case.problem_at("params", message)),
    };
    let mut metrics = metrics?;
    if let Answer::Record(fields) = &mut metrics {
        for (_, time) in fields.iter_mut().filter(|(key, _)| key.starts_with('W')) {
            keep_significant_digits(time);
        }
    }
    Ok(Answer::Record(vec![("expect", metrics)]))
}

/// Rounds short times to six significant digits instead of six decimals, since the unit is free.
fn keep_significant_digits(times: &mut Answer) {
    match times {
        Answer::Number(time) if *time > 0.0 && *time < SHORT_TIME => {
            *times = Answer::Exact(format!("{time:.5e}").parse().unwrap_or(*time));
        }
        Answer::List(list) => {
            for time in list {
                keep_significant_digits(time);
            }
        }
        _ => {}
    }
}

fn read_station(case: &JsonInput) -> Result<Station, Problem> {
    let name = case.text("model")?;
    let params = case.field("params", "an object")?;
    let model = Model::parse(name).ok_or_else(|| unknown_model(case, name))?;
    if !model.unknown_words.is_empty() {
        let words = quote_truncated(&model.unknown_words.join(" "));
        let message = format!("there is no model with {words}: expected one of {MODELS}");
        return Err(case.problem_at("model", message));
    }

    let markov =
        || Ok((params.positive_number("arrival_rate")?, params.positive_number("service_rate")?));
    let is_markov = model.service == "m";
    let is_first_come = model.discipline == Discipline::Order(ServiceOrder::FirstCome);
    let is_single = model.servers == "1";
    let is_unlimited = model.servers.starts_with("inf") || model.servers == "∞";

    if is_markov && is_unlimited && model.limits.is_empty() {
        let (arrival_rate, service_rate) = markov()?;
        return Ok(Station::Unlimited { arrival_rate, service_rate });
    }
    if is_markov && is_first_come && model.limits.is_empty() {
        let (arrival_rate, service_rate) = markov()?;
        let servers = if is_single { 1 } else { read_servers(&params, &model.servers)? };
        return Ok(Station::Markov { arrival_rate, service_rate, servers, single: is_single });
    }
    if is_markov && is_first_come && is_single && model.limits == ["k"] {
        let (arrival_rate, service_rate) = markov()?;
        let capacity = params.integer("K", 1, 1_000_000)?;
        return Ok(Station::Bounded { arrival_rate, service_rate, capacity });
    }

    // All other formulas hold only for one server and an unlimited queue.
    if !is_single || !model.limits.is_empty() || is_first_come && model.service.is_empty() {
        return Err(unknown_model(case, name));
    }
    match model.discipline {
        Discipline::Priority { preemptive } => {
            let classes = read_classes(&params, &model.service)?;
            Ok(Station::PriorityClasses { classes, preemptive })
        }
        Discipline::Order(order) => {
            let arrival_rate = params.positive_number("arrival_rate")?;
            let service = read_service(&params, &model.service)?;
            Ok(Station::General { arrival_rate, service, order })
        }
    }
}

/// Reads the service distribution, which the letters `m` and `d` of `notation` make optional.
fn read_service(params: &JsonInput, notation: &str) -> Result<ServiceDistribution, Problem> {
    let mean = || params.positive_number("service_rate").map(|rate| 1.0 / rate);
    match (params.optional_field("service")?, notation) {
        (None, "m") => Ok(ServiceDistribution::Exponential { mean: mean()? }),
        (None, "d") => Ok(ServiceDistribution::Deterministic { mean: mean()? }),
        _ => ServiceDistribution::read(&params.field("service", "an object")?),
    }
}

/// Reads the number of servers, which `notation` gives either as a number or as a letter.
fn read_servers(params: &JsonInput, notation: &str) -> Result<i64, Problem> {
    match notation.parse() {
        Ok(count @ 1..=SERVERS_MAX) if params.optional_field("servers")?.is_none() => Ok(count),
        Ok(count @ 1..=SERVERS_MAX) => params.integer("servers", count, count),
        _ => params.integer("servers", 1, SERVERS_MAX),
    }
}

fn unknown_model(case: &JsonInput, model: &str) -> Problem {
    let message = format!("there is no model {}: expected one of {MODELS}", quote_truncated(model));
    case.problem_at("model", message)
}

const MODELS: &str = "M/M/1 FCFS, M/M/c FCFS, M/M/1/K, M/M/inf, M/G/1 FCFS, M/G/1 PS, M/G/1 SRPT, \
    M/G/1 non-preemptive SJF, M/M/1 priority non-preemptive, M/M/1 priority preemptive-resume";

/// Reads `arrival_rates` and either `services` (any distribution) or `mean_service`, which is
/// exponential unless `notation` is `d`. The first class has the highest priority.
fn read_classes(params: &JsonInput, notation: &str) -> Result<Vec<PriorityClass>, Problem> {
    let rates = params.list("arrival_rates")?;
    if rates.is_empty() || rates.len() > CLASSES_MAX {
        let message = format!("expected 1 to {CLASSES_MAX} classes, not {}", rates.len());
        return Err(params.problem_at("arrival_rates", message));
    }
    let (key, services) = match params.optional_field("services")? {
        Some(services) => ("services", services.items()?),
        None => ("mean_service", params.list("mean_service")?),
    };
    if services.len() != rates.len() {
        let message =
            format!("expected one for each of {} classes, not {}", rates.len(), services.len());
        return Err(params.problem_at(key, message));
    }
    if key == "mean_service" && !matches!(notation, "" | "m" | "d") {
        let message =
            "a mean does not determine this model's service: expected distributions in `services`";
        return Err(params.problem_at(key, message));
    }

    let class = |(rate, service): (&JsonInput, &JsonInput)| {
        let service = match (key, notation) {
            ("services", _) => ServiceDistribution::read(service)?,
            (_, "d") => ServiceDistribution::Deterministic { mean: service.as_positive()? },
            _ => ServiceDistribution::Exponential { mean: service.as_positive()? },
        };
        Ok(PriorityClass { arrival_rate: rate.as_positive()?, service })
    };
    rates.iter().zip(&services).map(class).collect()
}

impl Station {
    /// Returns the load ρ: the fraction of time that a server is busy, or would be if it could keep
    /// up. For M/M/∞ it is the mean number of busy servers.
    fn load(&self) -> f64 {
        match self {
            Self::Markov { arrival_rate, service_rate, servers, .. } => {
                arrival_rate / (service_rate * *servers as f64)
            }
            Self::Bounded { arrival_rate, service_rate, .. }
            | Self::Unlimited { arrival_rate, service_rate } => arrival_rate / service_rate,
            Self::General { arrival_rate, service, .. } => arrival_rate * service.mean(),
            Self::PriorityClasses { classes, .. } => {
                classes.iter().map(|class| class.arrival_rate * class.service.mean()).sum()
            }
        }
    }

    fn metrics(&self) -> Result<Answer, String> {
        Ok(match self {
            Self::Markov { arrival_rate, service_rate, single: true, .. } => {
                formula::mm1_metrics(*arrival_rate, *service_rate)
            }
            Self::Markov { arrival_rate, service_rate, servers, .. } => {
                formula::mmc_metrics(*arrival_rate, *service_rate, *servers)
            }
            Self::Bounded { arrival_rate, service_rate, capacity } => {
                formula::mm1k_metrics(*arrival_rate, *service_rate, *capacity)
            }
            Self::Unlimited { arrival_rate, service_rate } => {
                formula::mm_infinity_metrics(*arrival_rate, *service_rate)
            }
            Self::General { arrival_rate, service, order } => {
                formula::mg1_metrics(*arrival_rate, service, *order)?
            }
            Self::PriorityClasses { classes, preemptive } => {
                formula::priority_metrics(classes, *preemptive, self.load())?
            }
        })
    }
}
