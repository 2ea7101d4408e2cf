import { InputError } from '@synod/tla';
import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { ExportOptions } from './handler.js';
import type { ExportSpecOptions } from './user-spec.js';

export const addExport: CommandDefinition = defineCommand(
  `
Lets TLC find all states and steps of a specification, and writes them into a folder that the other commands read with --graph (needs Java).
[model...]      without --spec: models that come with synod (default: all but the largest)
--spec <file>   a specification of your own: its TLA+ module, NAME.tla; needs --out
--out <folder>  write into this folder
--cfg <file>    the constants of --spec, as TLC reads them (default: NAME.cfg beside NAME.tla)
--plain         with --spec: leave the files as TLC wrote them, uncompressed
--compare       write nothing, but compare with the last export: exit code 1 if it differs (formerly --check)
--or-manifests  where there is no TLC, check the checksums of the last export instead of failing
synod export --spec synod/Tickets.tla --out tickets-export`,
  async ({ project }, models: string[], options: ExportOptions & Partial<ExportSpecOptions>) => {
    const { spec } = options;
    if (spec !== undefined)
      return (await import('./user-spec.js')).exportSpecCommand(models, { ...options, spec });
    if ((options.cfg ?? options.config) !== undefined)
      throw new InputError('options', '--cfg is for --spec: name that too');
    return (await import('./handler.js')).exportCommand(await project(), models, options);
  },
);
