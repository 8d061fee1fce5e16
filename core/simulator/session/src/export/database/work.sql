-- Made with the first trial or result of a sweep. They are optional in format 1: a reader does without them.

CREATE TABLE IF NOT EXISTS trial_work (
  sweep INTEGER NOT NULL REFERENCES sweeps,
  replication INTEGER NOT NULL,
  setting INTEGER NOT NULL,
  offered REAL NOT NULL,    -- requests where clients wait, else tasks
  undone REAL NOT NULL,
  in_flight REAL NOT NULL,  -- a part of undone
  stuck REAL NOT NULL,      -- another
  utilisation REAL NOT NULL,
  PRIMARY KEY (sweep, replication, setting)
) STRICT, WITHOUT ROWID;

CREATE TABLE IF NOT EXISTS trial_starvation (
  sweep INTEGER NOT NULL REFERENCES sweeps,
  replication INTEGER NOT NULL,
  setting INTEGER NOT NULL,
  starved REAL NOT NULL,    -- the unserved tasks of starved classes or tenants
  PRIMARY KEY (sweep, replication, setting)
) STRICT, WITHOUT ROWID;

CREATE TABLE IF NOT EXISTS trial_unserved (
  sweep INTEGER NOT NULL REFERENCES sweeps,
  replication INTEGER NOT NULL,
  setting INTEGER NOT NULL,
  unserved REAL NOT NULL,   -- the largest unserved share among containers, async calls and writes
  PRIMARY KEY (sweep, replication, setting)
) STRICT, WITHOUT ROWID;

CREATE TABLE IF NOT EXISTS shortfalls (
  sweep INTEGER NOT NULL REFERENCES sweeps,
  setting TEXT NOT NULL,    -- one that is stuck, or leaves far more undone than another
  undone REAL NOT NULL,     -- the share of its work
  PRIMARY KEY (sweep, setting)
) STRICT, WITHOUT ROWID;
