#!/usr/bin/env node
import { url as inspectorUrl } from 'node:inspector';
import { reportRequest } from './checker/reports/request.js';
import {
  findCommandName,
  helpFlags,
  memoryIntensiveCommands,
  needsPlan,
  versionFlags,
} from './command-table.js';
import type { Dispatch } from './dispatch-check.js';
import { namedFds } from './terminal/supervisor.js';

/** The numbers of the terminating signals. */
const signals = { SIGHUP: 1, SIGINT: 2, SIGTERM: 15 };

// PID 1 of a container ignores every signal that it has no handler for, but commands without handlers must still exit.
if (process.pid === 1) {
  for (const [signal, number] of Object.entries(signals)) {
    process.on(signal, () => {
      if (process.listenerCount(signal) === 1) process.exit(128 + number);
    });
  }
}

// The command replaces its reports too, but may be killed before it has started.
const request = reportRequest(process.argv.slice(2));
if (request?.files.length && ![...helpFlags, ...versionFlags].some((flag) => request.words.includes(flag)))
  (await import('./checker/reports/no-result.js')).beginReports(request, 'started');

// `check FILE` runs as the command that it stands for.
const args = process.argv.slice(2);
let dispatch: Dispatch | undefined;
if (needsPlan(args)) {
  const { dispatchCheck } = await import('./dispatch-check.js');
  // After an error, `run` meets it again, and reports it.
  dispatch = await dispatchCheck(args).catch(() => undefined);
}

// Except under a debugger, memory-intensive commands run in a worker thread, and `explore` in a supervised process. Choose
// before loading anything else, so that no module is loaded twice.
const command = inspectorUrl() === undefined ? findCommandName(dispatch?.args ?? args) : undefined;
// With --watch, this process supervises one check after another.
const isWatching = command === 'explore' && process.argv.includes('--watch');
// A supervised process has another standard error, so it would open the wrong file for /dev/stderr.
if (command === 'explore' && !isWatching && !namedFds().includes(2)) {
  const { supervise } = await import('./supervise.js');
  process.exitCode = await supervise();
} else if (memoryIntensiveCommands.has(command) && !isWatching) {
  const { runInThread } = await import('./run-in-thread.js');
  process.exitCode = await runInThread(dispatch);
} else {
  const { run } = await import('./run.js');
  await run(dispatch);
}
