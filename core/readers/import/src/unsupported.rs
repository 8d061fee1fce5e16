//! Files of tracing, load-testing and monitoring tools. They have no importer, so the error names
//! the format and gives advice.

mod detect;

use crate::InputStream;
use std::fmt;
use switchyard_plaintext::encoding;
use switchyard_text::{Message, Phrase, message, phrase};

/// A kind of file that is recognised, but cannot be run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnsupportedFormat {
    /// Jaeger's JSON.
    Jaeger,
    /// Spans in OpenTelemetry's JSON.
    Otlp,
    /// Zipkin's JSON of version 1 or 2.
    Zipkin,
    /// The output of `k6 run --out json`.
    K6Points,
    /// The output of `k6 run --out csv`.
    K6Table,
    /// The summary of a k6 test, as JSON or as text.
    K6Summary,
    /// Locust's statistics, or their history.
    LocustStatistics,
    /// Locust's failures or exceptions.
    LocustFailures,
    /// An access log in the common or combined format, or in JSON with nginx's variables.
    AccessLog,
    /// The error log of nginx.
    NginxErrors,
    /// HAProxy's HTTP or TCP log.
    Haproxy,
    /// Prometheus's text format, or the JSON result of a query.
    Prometheus,
    /// HAProxy's statistics as CSV.
    HaproxyStatistics,
    /// JMeter's results as XML, or as CSV without a header.
    JmeterResults,
    /// JMeter's summary or aggregate report, or the statistics of its dashboard.
    JmeterSummary,
    /// OpenTelemetry's metrics in JSON, or the spans that its console exporter prints.
    OpenTelemetry,
}

impl UnsupportedFormat {
    /// Rejects a file in a recognised foreign format. Examines only the first 64 KiB, so the file
    /// may be truncated. It may also be compressed with gzip.
    ///
    /// # Errors
    /// Returns the format as an error if it is recognised.
    pub fn reject_if_detected(bytes: &[u8]) -> Result<(), Self> {
        let Ok(incoming) = InputStream::new(bytes) else { return Ok(()) };
        Self::reject_text_if_detected(&encoding::decode_head(incoming.head()))
    }

    /// Works like [`Self::reject_if_detected`] for the decoded `head` of a file.
    ///
    /// # Errors
    /// Returns the format as an error if it is recognised.
    pub fn reject_text_if_detected(head: &str) -> Result<(), Self> {
        detect::detect(head).map_or(Ok(()), Err)
    }

    /// Works like [`Self::reject_if_detected`], but accepts Jaeger and OpenTelemetry traces, which
    /// the web page can draw.
    ///
    /// # Errors
    /// Returns the format as an error if it is recognised and cannot be drawn.
    pub fn reject_unless_drawable(bytes: &[u8]) -> Result<(), Self> {
        match Self::reject_if_detected(bytes) {
            Err(Self::Jaeger | Self::Otlp) => Ok(()),
            result => result,
        }
    }

    /// Returns whether the file may be a table of numbers, which can be read if the user names its
    /// columns.
    pub fn may_be_table(self) -> bool {
        matches!(
            self,
            Self::K6Table
                | Self::LocustStatistics
                | Self::HaproxyStatistics
                | Self::JmeterResults
                | Self::JmeterSummary
        )
    }

    fn name(self) -> Phrase {
        match self {
            Self::Jaeger => phrase!("a Jaeger trace", "Jaeger 的追踪数据"),
            Self::Otlp => {
                phrase!("an OpenTelemetry (OTLP) trace", "OpenTelemetry（OTLP）的追踪数据")
            }
            Self::Zipkin => phrase!("a Zipkin trace", "Zipkin 的追踪数据"),
            Self::K6Points | Self::K6Table => phrase!("a file of k6 results", "k6 的测试结果"),
            Self::K6Summary => phrase!("a k6 summary", "k6 的测试摘要"),
            Self::LocustStatistics => phrase!("a file of Locust statistics", "Locust 的统计数据"),
            Self::LocustFailures => phrase!("a list of Locust failures", "Locust 的失败记录"),
            Self::AccessLog => {
                phrase!("an nginx or Apache access log", "nginx 或 Apache 的访问日志")
            }
            Self::NginxErrors => phrase!("an nginx error log", "nginx 的错误日志"),
            Self::Haproxy => phrase!("an HAProxy log", "HAProxy 的日志"),
            Self::Prometheus => phrase!("a file of Prometheus metrics", "Prometheus 的指标数据"),
            Self::HaproxyStatistics => {
                phrase!("a file of HAProxy statistics", "HAProxy 的统计数据")
            }
            Self::JmeterResults => phrase!("a file of JMeter results", "JMeter 的测试结果"),
            Self::JmeterSummary => phrase!("a JMeter summary", "JMeter 的测试摘要"),
            Self::OpenTelemetry => phrase!("a file of OpenTelemetry data", "OpenTelemetry 的数据"),
        }
    }

    fn advice(self) -> Message {
        let model = phrase!(
            "put the measured rate and percentiles into a scenario, and run that: {version: 1, \
             until: 60s, nodes: [{cpu: 4}], workload: [{arrivals: {poisson: {rate: 50}}, service: \
             {percentiles: {p50: 20ms, p99: 100ms}}}]}",
            "请把测得的请求速率和百分位数写进场景再运行：{version: 1, until: 60s, nodes: [{cpu: \
             4}], workload: [{arrivals: {poisson: {rate: 50}}, service: {percentiles: {p50: 20ms, \
             p99: 100ms}}}]}"
        );
        let replay = |rows: Phrase, header: &str| {
            message!(
                "to replay its requests, run a CSV table with the header {header:?} and {rows}",
                "如需重放其中的请求，请改用 CSV 表格：表头为“{header}”，下面是{rows}"
            )
        };

        match self {
            Self::Jaeger | Self::Otlp => {
                message!(
                    "draw it with switchyard draw FILE -o trace.svg, or drop the uncompressed \
                     file on the laboratory; to simulate the service, {model}",
                    "可以用 switchyard draw FILE -o trace.svg 画图，或把未压缩的文件拖到实验室；\
                     如需模拟这个服务，{model}"
                )
            }
            Self::Zipkin => replay(
                phrase!(
                    "the timestamp and duration of each root span",
                    "每个根 span 的 timestamp 和 duration"
                ),
                "Arrival,Length (us)",
            ),
            Self::K6Points => replay(
                phrase!(
                    "the time and value of each point of http_req_duration",
                    "每个 http_req_duration 数据点的 time 和 value"
                ),
                "Arrival,Length (ms)",
            ),
            Self::K6Table => replay(
                phrase!(
                    "the timestamp and metric_value of each row of http_req_duration",
                    "每条 http_req_duration 记录的 timestamp 和 metric_value"
                ),
                "Arrival,Length (ms)",
            ),
            Self::AccessLog | Self::NginxErrors => replay(
                phrase!(
                    "the lines of nginx's log_format '$msec,$request_time'",
                    "用 nginx 的 log_format '$msec,$request_time' 记录的各行"
                ),
                "Arrival,Length (s)",
            ),
            Self::JmeterResults => replay(
                phrase!("the timestamp and elapsed time of each sample", "每个样本的时间戳和耗时"),
                "Arrival,Length (ms)",
            ),
            Self::Haproxy | Self::HaproxyStatistics => replay(
                phrase!(
                    "the lines of log-format '%Ts.%ms,%Tt'",
                    "用 log-format '%Ts.%ms,%Tt' 记录的各行"
                ),
                "Arrival,Length (ms)",
            ),
            Self::LocustFailures => message!(
                "the times are in the file that ends in _stats.csv; {model}",
                "耗时记录在以 _stats.csv 结尾的文件中；{model}"
            ),
            Self::K6Summary
            | Self::LocustStatistics
            | Self::Prometheus
            | Self::JmeterSummary
            | Self::OpenTelemetry => model.into(),
        }
    }
}

impl fmt::Display for UnsupportedFormat {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&message!(
            "this is {}, which cannot be used here: {}",
            "这是 {}，不能在这里使用。{}",
            self.name(),
            self.advice()
        ))
    }
}

impl std::error::Error for UnsupportedFormat {}
