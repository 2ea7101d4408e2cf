import { type Add, described } from '../terminal/command-parts.js';
import type { CertificateOptions } from './certificate-command.js';
import type { MutantsOptions } from './protocol-mutants-command.js';
import type { SpecrefsOptions } from './specrefs-command.js';

export const addSpecrefs: Add = described(
  `
Each line of code that was written from a specification has the line of the specification as its comment. This command checks that the comments are still word for word the same, and that no definition is missing. It needs a clone of synod: an installed package has no sources. Exit code 1: something differs.
--table  print which code belongs to which definition, as Markdown
--write  write this table into the documentation
--json   print the result as JSON
synod specrefs`,
  async ({ project }, options: SpecrefsOptions) =>
    (await import('./specrefs-command.js')).specrefsCommand(await project(), options),
);

export const addMutants: Add = described(
  `
Puts mistakes into copies of the code, one at a time, and shows which check notices each of them. Exit code 1: a mistake goes unnoticed.
--only <text...>  only mistakes whose name contains this text, or one of several
--list            list the mistakes, and try none
--protocol        mistakes in the Paxos implementation, tried in simulated clusters, instead of those in the code of the specifications
--seeds <number>  with --protocol: how many runs to try for each mistake (default: 2000)
--markdown        with --protocol and --list: print the list as Markdown
--json            print the result as JSON
synod mutants --only Phase2b
synod mutants --protocol --list`,
  async ({ project, color }, options: Omit<MutantsOptions, 'color'>) =>
    (await import('./mutants-command.js')).mutantsCommand(await project(), { ...options, color }),
);

export const addCertificate: Add = described(
  `
Some models have so many states that the results of TLC are not kept, but only checksums of them: a certificate. This command finds all states again and compares the checksums. Exit code 1: they differ.
[model...]  the models (default: all that have a certificate)
--tlc       run TLC, too, and compare what it finds (needs Java) (formerly --live)
--write     run TLC, and write a new certificate if the code agrees with it (needs Java)
synod certificate MCPaxosSmall`,
  async ({ project }, models: string[], options: CertificateOptions) =>
    (await import('./certificate-command.js')).certificateCommand(await project(), models, options),
);

export const addDisagreement: Add = described(
  `
Paxos is safe because any two of its quorums (majorities) share a node. This command takes that assumption away, and shows the shortest way to two different decisions.
--no-tlc  do not let TLC find the same (it needs Java)
synod disagreement --no-tlc`,
  async ({ project }, options: { tlc: boolean }) =>
    (await import('./disagreement-command.js')).disagreementCommand(await project(), options),
);
