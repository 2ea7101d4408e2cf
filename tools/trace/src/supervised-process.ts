// Entry point of the child process that supervise.ts starts. The arguments are the supervisor's pid and its own arguments.
import { runInThread } from './run-in-thread.js';
import { connectToSupervisor, notifySupervisor } from './terminal/supervisor.js';

const supervisorPid = Number(process.argv.splice(1, 2)[1]);
connectToSupervisor();
// Only SIGINT can interrupt an evaluation. A second one would end the process, and one SIGTERM may arrive several times.
process.on('SIGTERM', () => undefined).once('SIGTERM', () => process.kill(process.pid, 'SIGINT'));
// A supervisor that is killed with SIGKILL cannot end this process.
setInterval(() => {
  if (process.ppid !== supervisorPid) process.kill(process.pid, 'SIGHUP');
}, 200).unref();
const exitCode = await runInThread();
notifySupervisor?.({ type: 'exit', exitCode });
