import { InputError } from '@synod/tla';
import type { ServeCommandOptions } from './command.js';
import { settingsFrom } from './settings.js';

/** Runs `synod serve`: one member of a key-value store, or three with `--dev`. @returns the exit code */
export async function serveCommand(options: ServeCommandOptions): Promise<0> {
  const { dev, config, id, data, logLevel, program, etcd, etcdProgress } = options;
  const logFormat = options.logFormat ?? (process.stderr.isTTY ? 'text' : 'json');
  const common = {
    logFormat,
    ...(program !== undefined && { program }),
    ...(etcd !== undefined && { etcd }),
    ...(etcdProgress !== undefined && { etcdProgress }),
  };
  const settings = settingsFrom(options);
  if (dev === true) {
    if (config !== undefined || id !== undefined)
      throw new InputError(
        'options',
        '--dev writes a configuration of its own: leave out --config and --id.',
      );
    if (data === '') throw new InputError('options', '--data is empty: give a folder.');
    const { runDev } = await import('./dev.js');
    return runDev({
      ...common,
      settings,
      ...(logLevel && { logLevel }),
      ...(data === undefined ? {} : { data }),
    });
  }
  if (config === undefined) {
    const message = 'give --config FILE to run a member, or --dev to run three on this machine.';
    throw new InputError('options', message);
  }
  if (data !== undefined)
    throw new InputError('options', '--data is for --dev: otherwise the configuration names the folder.');
  const { runServer } = await import('./server.js');
  return runServer({
    ...common,
    ...settings,
    config,
    logLevel: logLevel ?? 'info',
    ...(id === undefined ? {} : { id }),
  });
}
