//! Reworded English summaries, for scenarios whose files refer to another scenario or do not use the glossary's terms.
//!
//! The files keep their words. A stored sweep is found by a hash of its scenario's text, and a saved copy is known as a
//! built-in scenario by being equal to it: with another summary, neither would be found again.

by_scenario! {
    "three-nodes-round-robin": "Three nodes and three tasks, with round robin twice: tasks are dealt to A, B and C in turn, and each node shares its time among its tasks one second at a time. With one task on each node the result is that of first come, first served; submit a few more to see a difference.";
    "convoy-sjf": "One long task and two short ones arrive together, under shortest job first. The long one goes last, and the mean wait is 3 s where the order of arrival gives 17 s; the machine is done at the same moment.";
    "round-robin-quantum": "One long task and two short ones take turns of 4 s. Every task has begun after 7 s, and the mean wait is 5.67 s. A smaller quantum answers sooner and switches more often.";
    "aging": "Urgent tasks keep one worker busy almost all of the time, but a waiting task rises by one priority every 3 s. Patient tasks get their turn, and urgent ones pay for it.";
    "processor-sharing": "One long task and two short ones share the processor, each at a third of its speed. The short ones are done after 9 s as if the long one were not much in their way, and no task ever waits. It is what round robin tends to as its quantum shrinks.";
    "conservative-backfilling": "Five jobs share four processors, and each gets a reservation when it arrives. The long one would delay the reservation of the second in line, so it waits; the short one fits into the gap and delays none.";
    "sixteen-queues": "16 workers are 80 % busy. Each task is bound to a random worker on arrival and waits in its queue, even while others are idle. Tasks take between four and five times as long as with one shared queue.";
    "sixteen-in-turn": "16 workers are 80 % busy, and each task is bound to the next worker in turn. The lengths of the queues are not looked at, but turns spread tasks more evenly than random choice, and tasks take little more than half as long.";
    "two-choices": "16 workers are 80 % busy. For each task two workers are drawn and the less loaded one gets it. One more look than random, and tasks take less than half as long; a third look would add far less.";
    "fast-and-slow-greedy": "Two workers are fast, four are slow, and each task goes to the worker expected to finish it first, by its backlog and speed. No worker is overloaded.";
    "region-failover": "East and west have five workers each, and all tasks stay in the east as long as enough of its workers are up. While three of five are down it takes 56 % of the tasks, and the rest spills to the west.";
    "uneven-weighted-random": "One worker is as fast as the four others together and has weight 4, so it is drawn as often as all of them. No worker is overloaded; one still gets, now and then, several tasks in a row.";
    "uneven-least-request": "One big worker of weight 4 and four small ones of weight 1, in turns as Envoy gives them: a worker with tasks in hand counts as having so much less weight, so turns come more evenly than by weight alone.";
    "turns-spread": "One worker of weight 6 and six of weight 1, the turns spread out as nginx does it: every other one is the big worker's. Each gets tasks by its weight, and hardly any task waits.";
    "sessions-ketama": "500 sessions on five workers, hashed consistently: each worker has 160 points on a ring. The sessions of a worker that leaves go to others, one that joins takes its share, and no other session moves.";
    "sessions-ring": "500 sessions on five workers, hashed onto a ring that always has about 1,024 points. When a worker leaves the others get more points and take sessions from each other; when one joins they lose them again.";
    "sessions-maglev": "500 sessions on five workers, looked up in a table that the workers fill in turns. It has only 101 places, few for five workers, so some sessions move needlessly; with 65,537, Maglev's usual size, hardly any do.";
    "sessions-jump": "500 sessions are spread by jump hash, which knows workers by number alone. The second of five leaves, those behind it move up, and their sessions with them; the one that joins at the end takes its share only.";
    "packing-next-fit": "Small, medium and node-sized tasks go to the node that took the last one, and to the next when it is full. Tasks leave again, so by the time the turn comes round there is room, and all nodes get their share.";
    "packing-best-fit": "Small, medium and node-sized tasks go to the node with the least room that is enough. Gaps are filled, and a whole node is often free for a large task.";
    "packing-worst-fit": "Small, medium and node-sized tasks go to the node with the most room. Every node is half full, so a node-sized task waits at the head of the queue, and all others behind it.";
    "packing-kube": "Small, medium and node-sized tasks are placed as the kube-scheduler would, filter and then score, with the fullest node scoring most and even use of processors and memory on top. Gaps are filled, and a whole node is often free. Each choice has its funnel.";
    "widths-linear-relaxation": "Tasks of three widths for a fast, a plain and a slow node are planned as if they could be split; tasks that the plan splits go where there is room. This is quick and nearly as good, and each decision says how far from the best it may be.";
    "bags-min-min": "Bags of short and long tasks are mapped onto fast and slow nodes, again and again the task that can finish first. Short tasks are done soon, and the long ones come last.";
    "bags-max-min": "Bags of short and long tasks are mapped onto fast and slow nodes, the task that would finish last first. Long tasks run beside short ones, and short ones wait longer.";
    "bags-sufferage": "Bags of short and long tasks are mapped onto fast and slow nodes. A task's loss is how much later it would finish on its second-best node, and the task with the greatest loss is placed first.";
    "bags-assignment": "Bags of short and long tasks arrive at fast and slow nodes, and each free node gets one task so that the sum of running times is least. This is optimal for the moment, but it does not take into account what arrives later.";
    "graph-heft": "A graph of ten tasks is planned beforehand for a slow, a plain and a fast node. The task with the longest path to the end goes first, each task where it finishes first, and the slow node gets little.";
    "graph-cpop": "A graph of ten tasks runs on a slow, a plain and a fast node, with its critical path kept on the fast node, where it needs no data from elsewhere.";
    "pre-vote": "One of five control nodes is cut off. Before it starts an election it asks whether it could win; it gets no answer, and its term stays the same. When it comes back it follows, and the leader goes on.";
    "chained-stable": "The connection between two of three control nodes is cut, and they use pre-votes, leader stickiness and quorum checks. The node in the middle hears from its leader and refuses to vote for the other one, whose term stays the same; the leader hears from a majority and goes on.";
    "reads-index": "A leader that was cut off is asked what is recorded. Before it answers it sends a round of heartbeats and gets no reply from a majority. So it cannot be sure that it still leads, and it does not answer until it steps down.";
    "autoscaler-settles": "The load is steady, and a container takes 30 s to start. The autoscaler targets 70 % CPU utilisation and scales down only after five calm minutes, so it finds a size and keeps it.";
    "spot-and-consolidation": "Containers start on expensive nodes, and consolidation replaces those by cheap spot nodes. When the provider reclaims one, the notice is long enough to start another and move within the disruption budget.";
    "alarms": "A worker crashes and requests time out. The error budget burns, the alert fires, and 15 s later an operator restarts the worker.";
    "crash-and-recovery": "Four workers send a heartbeat every 0.5 s. Two crash, one after the other; after 2 s without a message their tasks are requeued, and none is lost or done twice.";
    "corrupt-disk": "One control node is cut off, and a follower's disk corrupts an entry that only the leader also has. The follower restarts while it cannot reach the leader. Its checksum fails, so it waits, fetches the entry when the network heals, and keeps the cluster going after the leader crashes. Accepting or truncating the entry violates safety, and staying down ends in an outage.";
    "detect-timeout": "Delays vary widely, and w3 crashes at 20 s. A tight timeout detects it soon, but also declares healthy workers dead.";
    "replace-node": "A worker crashes for good. A new one takes its place 5 s after it is declared dead.";
    "stale-leader": "The leader of five control nodes is paused, and a new one is elected. When the old one resumes, it finds its majority's replies in its inbox, believes that it leads, and gives orders; the workers have seen a later term and refuse them.";
}
