// Entry point of the child process that supervise.ts starts. The arguments are the supervisor's pid, the task as
// JSON, and the supervisor's own arguments.
import type { Task } from './checker/check/task.js';
import { runInThread } from './run-in-thread.js';
import { connectToSupervisor, notifySupervisor } from './terminal/supervisor.js';

const [, supervisorPid, taskJson = 'null'] = process.argv.splice(1, 3);
connectToSupervisor();
// Only SIGINT can interrupt an evaluation. A second one would end the process, and one SIGTERM may arrive several times.
process.on('SIGTERM', () => undefined).once('SIGTERM', () => process.kill(process.pid, 'SIGINT'));
// A supervisor that is killed with SIGKILL cannot end this process.
setInterval(() => {
  if (process.ppid !== Number(supervisorPid)) process.kill(process.pid, 'SIGHUP');
}, 200).unref();
const exitCode = await runInThread((JSON.parse(taskJson) as Task | null) ?? undefined);
notifySupervisor?.({ type: 'exit', exitCode });
