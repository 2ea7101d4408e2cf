import { type CommandDefinition, defineCheckingCommand } from '@synod/trace/internal';
import type { CertificateOptions } from './handler.js';

export const addCertificate: CommandDefinition = defineCheckingCommand(
  `
Check large models against their certificates. A certificate holds checksums of a TLC state graph that is too large to store; this command explores the state space again and compares the checksums. The exit code is 1 if they differ.
[model...]  the models to check (default: all that have a certificate)
--tlc       also run TLC and compare its result (requires Java)
--write     run TLC, and write a new certificate if the TypeScript transcription matches (requires Java)
npm run selfcheck -- certificate MCPaxosSmall`,
  async ({ project }, models: string[], options: CertificateOptions) =>
    (await import('./handler.js')).certificateCommand(await project(), models, options),
);
