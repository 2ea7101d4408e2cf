import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { CertificateOptions } from './handler.js';

export const addCertificate: CommandDefinition = defineCommand(
  `
Some models have so many states that the results of TLC are not kept, but only checksums of them: a certificate. This command finds all states again and compares the checksums. Exit code 1: they differ.
[model...]  the models (default: all that have a certificate)
--tlc       run TLC, too, and compare what it finds (needs Java) (formerly --live)
--write     run TLC, and write a new certificate if the code agrees with it (needs Java)
synod certificate MCPaxosSmall`,
  async ({ project }, models: string[], options: CertificateOptions) =>
    (await import('./handler.js')).certificateCommand(await project(), models, options),
);
