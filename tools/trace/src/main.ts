#!/usr/bin/env node
import { url as inspectorUrl } from 'node:inspector';
import { reportRequest } from './checker/reports/request.js';
import { findCommandName, helpFlags, memoryIntensiveCommands, versionFlags } from './command-table.js';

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

// Except under a debugger, memory-intensive work runs in a worker thread or a supervised process. Choose before loading
// anything else, so that no module is loaded twice.
const mayIsolate = inspectorUrl() === undefined;
if (mayIsolate && memoryIntensiveCommands.has(findCommandName(process.argv.slice(2)))) {
  const { runInThread } = await import('./run-in-thread.js');
  process.exitCode = await runInThread();
} else {
  const { run } = await import('./run.js');
  await run({ mayIsolate });
}
