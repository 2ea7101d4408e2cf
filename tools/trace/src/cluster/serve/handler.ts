import { resolve } from 'node:path';
import { InputError } from '@synod/tla';
import type { ServeCommandOptions } from './command.js';
import { settingsFrom } from './settings.js';

/** Runs `synod serve`: one member of a key-value store, or three with `--dev`. @returns the exit code */
export async function serveCommand(options: ServeCommandOptions): Promise<0> {
  const { dev, config, id, data, logLevel, program, etcd, etcdProgress, trace, traceMaxBytes } = options;
  if (trace === '') throw new InputError('options', '--trace is empty: specify a directory.');
  const logFormat = options.logFormat ?? (process.stderr.isTTY ? 'text' : 'json');
  const common = {
    logFormat,
    insecure: options.insecure === true,
    ...(program !== undefined && { program }),
    ...(etcd !== undefined && { etcd }),
    ...(etcdProgress !== undefined && { etcdProgress }),
    ...(trace !== undefined && { trace: resolve(trace) }),
    ...(traceMaxBytes !== undefined && { traceMaxBytes }),
  };
  const settings = settingsFrom(options);
  if (dev === true) {
    if (config !== undefined || id !== undefined)
      throw new InputError('options', '--dev generates its own configuration: omit --config and --id.');
    if (data === '') throw new InputError('options', '--data is empty: specify a directory.');
    const { runDev } = await import('./dev.js');
    return runDev({
      ...common,
      settings,
      ...(logLevel && { logLevel }),
      ...(data === undefined ? {} : { data }),
    });
  }
  if (config === undefined) {
    const message = 'specify --config FILE to run a member, or --dev to run a local three-member cluster.';
    throw new InputError('options', message);
  }
  if (data !== undefined)
    throw new InputError(
      'options',
      '--data requires --dev; otherwise, set the data directory in the configuration file.',
    );
  const { runServer } = await import('./server.js');
  return runServer({
    ...common,
    ...settings,
    config,
    logLevel: logLevel ?? 'info',
    ...(id === undefined ? {} : { id }),
  });
}
