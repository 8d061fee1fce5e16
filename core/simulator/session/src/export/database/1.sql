-- Version 1. A released step never changes: the next version is the next file.
-- Columns that end in _us are microseconds of simulated time. Views have seconds.
-- Seeds are decimal text, because SQLite's integers end at 2^63 - 1.

CREATE TABLE runs (
  run INTEGER PRIMARY KEY,
  title TEXT NOT NULL,
  source TEXT NOT NULL,       -- the file, key or link, as it was given
  overrides TEXT NOT NULL,    -- JSON: pairs of path and value
  policies TEXT NOT NULL,     -- JSON, at the start
  seed TEXT NOT NULL,
  version TEXT NOT NULL,      -- of the program
  all_events INTEGER NOT NULL,
  state TEXT NOT NULL,        -- unfinished, finished, stopped (by --stop-when)
  reached_us INTEGER NOT NULL,
  events INTEGER NOT NULL,    -- how many there were until then, kept or not
  fingerprint TEXT NOT NULL,  -- of those events
  claims_met INTEGER          -- NULL unless finished
) STRICT;

-- Long texts stand apart: a row of runs is rewritten with every batch.
CREATE TABLE documents (
  run INTEGER NOT NULL REFERENCES runs,
  format TEXT NOT NULL,       -- scenario (YAML, with the overrides in it), text, json
  content TEXT NOT NULL,
  PRIMARY KEY (run, format)
) STRICT;

CREATE TABLE names (
  run INTEGER NOT NULL REFERENCES runs,
  kind TEXT NOT NULL,         -- class, node
  id INTEGER NOT NULL,
  name TEXT NOT NULL,
  PRIMARY KEY (run, kind, id)
) STRICT, WITHOUT ROWID;

-- A task with its last attempt: most have only one, and one row takes half the time of two.
CREATE TABLE task_rows (
  run INTEGER NOT NULL REFERENCES runs,
  task INTEGER NOT NULL,
  name TEXT NOT NULL,
  class INTEGER NOT NULL,
  priority INTEGER NOT NULL,
  arrival_us INTEGER NOT NULL,
  work_us INTEGER NOT NULL,
  first_run_us INTEGER,
  ran_us INTEGER NOT NULL,
  end_us INTEGER,
  outcome TEXT NOT NULL,      -- completed, rejected, open
  late INTEGER NOT NULL,
  attempt INTEGER,
  node INTEGER,
  assigned_us INTEGER,
  rule TEXT,
  among INTEGER,
  score INTEGER,
  started_us INTEGER,
  requeued_us INTEGER,
  requeued_for TEXT,
  PRIMARY KEY (run, task)
) STRICT, WITHOUT ROWID;

CREATE TABLE earlier_attempts (
  run INTEGER NOT NULL REFERENCES runs,
  task INTEGER NOT NULL,
  place INTEGER NOT NULL,     -- a disk that lies can make the number of an attempt come twice
  attempt INTEGER NOT NULL,
  node INTEGER NOT NULL,
  assigned_us INTEGER NOT NULL,
  rule TEXT NOT NULL,
  among INTEGER NOT NULL,
  score INTEGER,
  started_us INTEGER,
  requeued_us INTEGER,
  requeued_for TEXT,
  PRIMARY KEY (run, task, place)
) STRICT, WITHOUT ROWID;

CREATE TABLE event_rows (
  run INTEGER NOT NULL REFERENCES runs,
  seq INTEGER NOT NULL,
  at_us INTEGER NOT NULL,
  task INTEGER,
  json TEXT NOT NULL,         -- a line of --format ndjson
  PRIMARY KEY (run, seq)
) STRICT, WITHOUT ROWID;

CREATE TABLE role_changes (
  run INTEGER NOT NULL REFERENCES runs,
  seq INTEGER NOT NULL,
  at_us INTEGER NOT NULL,
  node TEXT NOT NULL,
  role TEXT NOT NULL,
  term INTEGER NOT NULL,
  PRIMARY KEY (run, seq)
) STRICT, WITHOUT ROWID;

CREATE TABLE outages (
  run INTEGER NOT NULL REFERENCES runs,
  outage INTEGER NOT NULL,
  kind TEXT NOT NULL,         -- worker, control, leader
  node TEXT,
  cause TEXT NOT NULL,
  from_us INTEGER NOT NULL,
  to_us INTEGER,              -- NULL while it lasts
  PRIMARY KEY (run, outage)
) STRICT, WITHOUT ROWID;

CREATE TABLE metric_rows (
  run INTEGER NOT NULL REFERENCES runs,
  figure TEXT NOT NULL,
  from_us INTEGER NOT NULL,
  to_us INTEGER NOT NULL,
  value REAL NOT NULL,
  PRIMARY KEY (run, figure, from_us)
) STRICT, WITHOUT ROWID;

CREATE TABLE claims (
  run INTEGER NOT NULL REFERENCES runs,
  figure TEXT NOT NULL,
  min REAL,
  max REAL,
  value REAL,
  met INTEGER NOT NULL,
  PRIMARY KEY (run, figure)
) STRICT, WITHOUT ROWID;

CREATE TABLE sweeps (
  sweep INTEGER PRIMARY KEY,
  key TEXT NOT NULL UNIQUE,   -- a hash of all that decides the trials
  design TEXT NOT NULL,       -- JSON: title, version, settings, figures, seeds, the rule to stop
  scenario TEXT NOT NULL
) STRICT;

CREATE TABLE trial_rows (
  sweep INTEGER NOT NULL REFERENCES sweeps,
  replication INTEGER NOT NULL,  -- from 0: the seed is the first seed plus this
  setting INTEGER NOT NULL,      -- its place in the design
  seed TEXT NOT NULL,
  fingerprint TEXT NOT NULL,
  unmet TEXT,                    -- the claims that do not hold
  PRIMARY KEY (sweep, replication, setting)
) STRICT, WITHOUT ROWID;

CREATE TABLE trial_values (
  sweep INTEGER NOT NULL REFERENCES sweeps,
  replication INTEGER NOT NULL,
  setting INTEGER NOT NULL,
  figure INTEGER NOT NULL,       -- its place in the design
  value REAL,
  PRIMARY KEY (sweep, replication, setting, figure)
) STRICT, WITHOUT ROWID;

CREATE TABLE estimates (
  sweep INTEGER NOT NULL REFERENCES sweeps,
  figure TEXT NOT NULL,
  setting TEXT NOT NULL,
  seeds INTEGER NOT NULL,
  mean REAL,
  low REAL,
  high REAL,
  against TEXT NOT NULL,
  difference REAL,
  difference_low REAL,
  difference_high REAL,
  winner INTEGER NOT NULL,
  PRIMARY KEY (sweep, figure, setting)
) STRICT, WITHOUT ROWID;

CREATE VIEW tasks AS
SELECT t.run, task, t.name, c.name AS class, priority, arrival_us / 1e6 AS arrival, work_us / 1e6 AS work, outcome,
  n.name AS node, coalesce(attempt, 0) AS attempts, first_run_us / 1e6 AS first_run, end_us / 1e6 AS ended,
  (first_run_us - arrival_us) / 1e6 AS response,
  CASE outcome WHEN 'completed' THEN max(end_us - arrival_us - ran_us, 0) / 1e6 END AS wait,
  CASE outcome WHEN 'completed' THEN (end_us - arrival_us) / 1e6 END AS turnaround, late
FROM task_rows t
LEFT JOIN names c ON (c.run, c.kind, c.id) = (t.run, 'class', t.class)
LEFT JOIN names n ON (n.run, n.kind, n.id) = (t.run, 'node', t.node);

CREATE VIEW attempts AS
SELECT a.run, task, attempt, n.name AS node, rule, among, score, assigned_us / 1e6 AS assigned,
  started_us / 1e6 AS started, coalesce(requeued_us, end_us) / 1e6 AS ended, coalesce(requeued_for, outcome) AS outcome
FROM (
  SELECT run, task, attempt, node, rule, among, score, assigned_us, started_us, requeued_us, requeued_for, end_us, outcome
  FROM task_rows WHERE attempt IS NOT NULL
  UNION ALL
  SELECT run, task, attempt, node, rule, among, score, assigned_us, started_us, requeued_us, requeued_for, NULL, 'superseded'
  FROM earlier_attempts
) a
LEFT JOIN names n ON (n.run, n.kind, n.id) = (a.run, 'node', a.node);

CREATE VIEW waiting_by_class AS
SELECT run, class, count(*) AS tasks, count(wait) AS completed, avg(wait) AS mean_wait, max(wait) AS max_wait,
  avg(turnaround) AS mean_turnaround
FROM tasks GROUP BY run, class;

CREATE VIEW unavailable AS
SELECT run, kind, node, cause, from_us / 1e6 AS since, to_us / 1e6 AS until,
  (coalesce(to_us, reached_us) - from_us) / 1e6 AS seconds
FROM outages JOIN runs USING (run);

CREATE VIEW elections AS SELECT run, seq, at_us / 1e6 AS at, node, role, term FROM role_changes;

CREATE VIEW events AS
SELECT run, seq, at_us / 1e6 AS at, json_extract(json, '$.kind.event') AS event, task, json_extract(json, '$.cause') AS cause, json
FROM event_rows;

CREATE VIEW metrics AS SELECT run, figure, from_us / 1e6 AS since, to_us / 1e6 AS until, value FROM metric_rows;

CREATE VIEW trials AS
SELECT sweep, json_extract(design, '$.settings[' || setting || '].name') AS setting, seed,
  json_extract(design, '$.figures[' || figure || ']') AS figure, value, fingerprint, unmet
FROM trial_values JOIN trial_rows USING (sweep, replication, setting) JOIN sweeps USING (sweep);
