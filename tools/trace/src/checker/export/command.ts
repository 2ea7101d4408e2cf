import { InputError } from '@synod/tla';
import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { ExportOptions } from './handler.js';
import type { ExportSpecOptions } from './user-spec.js';

export const addExport: CommandDefinition = defineCommand(
  `
Export the state graph of a specification with TLC, to a directory that other commands read with --graph. Requires Java.
[model...]      without --spec: bundled models to export (default: all but the largest)
--spec <file>   TLA+ module to export (NAME.tla); requires --out
--out <dir>     output directory
--cfg <file>    TLC cfg file for --spec (default: NAME.cfg next to NAME.tla)
--plain         with --spec: keep TLC's output files uncompressed
--compare       compare with the previous export instead of writing; exit with 1 if they differ
--or-manifests  if TLC is unavailable, verify the checksums of the previous export instead of failing
synod export --spec synod/Tickets.tla --out tickets-export`,
  async ({ project }, models: string[], options: ExportOptions & Partial<ExportSpecOptions>) => {
    const { spec } = options;
    if (spec !== undefined)
      return (await import('./user-spec.js')).exportSpecCommand(models, { ...options, spec });
    if ((options.cfg ?? options.config) !== undefined)
      throw new InputError('options', '--cfg requires --spec');
    return (await import('./handler.js')).exportCommand(await project(), models, options);
  },
);
