-- A database of version 1, as sqlite3 dumps it, with its metrics and its report cut short. It never changes.
PRAGMA application_id = 1400330596;
PRAGMA user_version = 1;
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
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
INSERT INTO runs VALUES(1,'Three tasks','s.yaml','[]','{"binding":"early","queue":"fcfs","balance":"round_robin"}','0','0.1.0',0,'finished',30000000,21,'49c7595a298226d7',1);
CREATE TABLE documents (
  run INTEGER NOT NULL REFERENCES runs,
  format TEXT NOT NULL,       -- scenario (YAML, with the overrides in it), text, json
  content TEXT NOT NULL,
  PRIMARY KEY (run, format)
) STRICT;
INSERT INTO documents VALUES(1,'scenario',replace('version: 1\ntitle: Three tasks\nseed: 0\nnodes:\n  - {cpu: 1}\nworkload:\n  - class: tasks\n    tasks:\n      - {arrival: 0s, work: 24s}\n      - {arrival: 0s, work: 3s}\n      - {arrival: 0s, work: 3s}\npolicies:\n  binding: early\n  queue: fcfs\n  balance: round_robin\nexpect:\n  tally.completed: {min: 3, max: 3}\n','\n',char(10)));
INSERT INTO documents VALUES(1,'text',replace('Three tasks\n\nearly binding, queue fcfs, balance round_robin, seed 0, until 30s\n\n                        done                   mean       p50       p90       p99       max\nall tasks                  3  response     17.000 s  24.000 s  27.000 s  27.000 s  27.000 s\n                              wait         17.000 s  24.000 s  27.000 s  27.000 s  27.000 s\n                              turnaround   27.000 s  27.000 s  30.000 s  30.000 s  30.000 s\n                              slowdown         6.67      9.00     10.00     10.00     10.00\n\n3 arrived, 3 completed\nmakespan 30.000 s, 0.100 tasks a second, 2.70 tasks in the system\n\nutilisation                                                                                 tasks\nw1                  ████████████████████████████████████████████████████████████  100.0%        3\n\nwaiting             ████████████████████████████████████████████████▄▄▄▄▄▄▁       at most 2.0\n\nfingerprint 49c7595a298226d7 of 21 events\n✓ tally.completed is 3.0000, expected 3\n','\n',char(10)));
INSERT INTO documents VALUES(1,'json','{"title":"Three tasks","seed":0,"now":"30s","events":21,"fingerprint":"49c7595a298226d7","metrics":{"all":{"tasks":3,"response":{"mean":17.0,"p50":24.0,"p90":27.0,"p95":27.0,"p99":27.0,"max":27.0},"wait":{"mean":17.0,"p50":24.0,"p90":27.0,"p95":27.0,"p99":27.0,"max":27.0},"turnaround":{"mean":27.0,"p50":27.0,"p90":30.0,"p95":30.0,"p99":30.0,"max":30.0},"slowdown":{"mean":6.666666666666667,"p50":9.0,"p90":10.0,"p95":10.0,"p99":10.0,"max":10.0},"fairness":0.7326007326007326,"due":0,"late":0,"max_lateness":0.0,"mean_tardiness":0.0,"weighted_turnaround":27.0},"makespan":30.0,"throughput":0.1,"utilisation":1.0,"mean_in_system":2.7,"mean_waiting":1.7,"prediction_error":0.0,"balance":1.0,"fairness":0.7326007326007326,"missed":0,"cost":0.008333333333333333,"cost_used":0.008333333333333333},"tally":{"arrived":3,"submitting":0,"waiting":0,"running":0,"completed":3,"rejected":0,"requeued":0,"fenced":0,"moved":0,"preempted":0},"claims":[{"name":"tally.completed","bounds":{"min":3.0,"max":3.0},"value":3.0}],"claims_met":true,"made_by":{"version":"0.1.0","source":"s.yaml","overrides":[],"policies":{"binding":"early","queue":"fcfs","balance":"round_robin"}}}');
CREATE TABLE names (
  run INTEGER NOT NULL REFERENCES runs,
  kind TEXT NOT NULL,         -- class, node
  id INTEGER NOT NULL,
  name TEXT NOT NULL,
  PRIMARY KEY (run, kind, id)
) STRICT, WITHOUT ROWID;
INSERT INTO names VALUES(1,'class',0,'tasks');
INSERT INTO names VALUES(1,'node',0,'w1');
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
INSERT INTO task_rows VALUES(1,0,'T1',0,0,0,24000000,0,24000000,24000000,'completed',0,1,0,0,'round_robin',1,0,0,NULL,NULL);
INSERT INTO task_rows VALUES(1,1,'T2',0,0,0,3000000,24000000,3000000,27000000,'completed',0,1,0,0,'round_robin',1,0,24000000,NULL,NULL);
INSERT INTO task_rows VALUES(1,2,'T3',0,0,0,3000000,27000000,3000000,30000000,'completed',0,1,0,0,'round_robin',1,0,27000000,NULL,NULL);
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
INSERT INTO metric_rows VALUES(1,'completed',0,80000,0.0);
INSERT INTO metric_rows VALUES(1,'running',0,80000,1.0);
INSERT INTO metric_rows VALUES(1,'utilisation',0,80000,1.0);
INSERT INTO metric_rows VALUES(1,'waiting',0,80000,2.0);
CREATE TABLE claims (
  run INTEGER NOT NULL REFERENCES runs,
  figure TEXT NOT NULL,
  min REAL,
  max REAL,
  value REAL,
  met INTEGER NOT NULL,
  PRIMARY KEY (run, figure)
) STRICT, WITHOUT ROWID;
INSERT INTO claims VALUES(1,'tally.completed',3.0,3.0,3.0,1);
CREATE TABLE sweeps (
  sweep INTEGER PRIMARY KEY,
  key TEXT NOT NULL UNIQUE,   -- a hash of all that decides the trials
  design TEXT NOT NULL,       -- JSON: title, version, settings, figures, seeds, the rule to stop
  scenario TEXT NOT NULL
) STRICT;
INSERT INTO sweeps VALUES(1,'d1e1ccc8b5076e0b','{"title":"Three tasks","version":"0.1.0","settings":[{"name":"fcfs","sets":[["policies.queue","\"fcfs\""]]},{"name":"sjf","sets":[["policies.queue","\"sjf\""]]}],"figures":["turnaround_mean"],"first_seed":"0","seeds":2,"stop":{"within":0.5}}',replace('version: 1\ntitle: Three tasks\nseed: 0\nnodes:\n  - {cpu: 1}\nworkload:\n  - class: tasks\n    tasks:\n      - {arrival: 0s, work: 24s}\n      - {arrival: 0s, work: 3s}\n      - {arrival: 0s, work: 3s}\npolicies:\n  binding: early\n  queue: fcfs\n  balance: round_robin\nexpect:\n  tally.completed: {min: 3, max: 3}\n','\n',char(10)));
CREATE TABLE trial_rows (
  sweep INTEGER NOT NULL REFERENCES sweeps,
  replication INTEGER NOT NULL,  -- from 0: the seed is the first seed plus this
  setting INTEGER NOT NULL,      -- its place in the design
  seed TEXT NOT NULL,
  fingerprint TEXT NOT NULL,
  unmet TEXT,                    -- the claims that do not hold
  PRIMARY KEY (sweep, replication, setting)
) STRICT, WITHOUT ROWID;
INSERT INTO trial_rows VALUES(1,0,0,'0','49c7595a298226d7',NULL);
INSERT INTO trial_rows VALUES(1,0,1,'0','18ef12de2d90cdd3',NULL);
INSERT INTO trial_rows VALUES(1,1,0,'1','49c7595a298226d7',NULL);
INSERT INTO trial_rows VALUES(1,1,1,'1','18ef12de2d90cdd3',NULL);
CREATE TABLE trial_values (
  sweep INTEGER NOT NULL REFERENCES sweeps,
  replication INTEGER NOT NULL,
  setting INTEGER NOT NULL,
  figure INTEGER NOT NULL,       -- its place in the design
  value REAL,
  PRIMARY KEY (sweep, replication, setting, figure)
) STRICT, WITHOUT ROWID;
INSERT INTO trial_values VALUES(1,0,0,0,27.0);
INSERT INTO trial_values VALUES(1,0,1,0,13.0);
INSERT INTO trial_values VALUES(1,1,0,0,27.0);
INSERT INTO trial_values VALUES(1,1,1,0,13.0);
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
INSERT INTO estimates VALUES(1,'turnaround_mean','fcfs',2,27.0,27.0,27.0,'sjf',14.0,14.0,14.0,0);
INSERT INTO estimates VALUES(1,'turnaround_mean','sjf',2,13.0,13.0,13.0,'sjf',NULL,NULL,NULL,1);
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
COMMIT;
