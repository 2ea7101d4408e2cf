import { type CommandDefinition, defineCommand } from '@synod/trace/internal';

export const addMutants: CommandDefinition = defineCommand(
  `
Run mutation tests: seed one bug at a time into a copy of the source, and report which check detects it. The exit code is 1 if a mutant survives.
--only <text...>  run only the mutants whose ID contains one of these strings
--list            list the mutants without running them
--protocol        seed bugs in the Paxos implementation and test it in simulated clusters, instead of mutating the TypeScript transcriptions
--seeds <number>  with --protocol: maximum number of runs per seeded bug (default: 2000)
--markdown        with --protocol and --list: print the list as Markdown
--json            print the result as JSON
npm run selfcheck -- mutants --only Phase2b
npm run selfcheck -- mutants --protocol --list`,
  async ({ project, color }, options: Omit<MutantsOptions, 'color'>) =>
    (await import('./handler.js')).mutantsCommand(await project(), { ...options, color }),
);

export interface MutantsOptions {
  readonly json?: boolean;
  readonly only?: readonly string[];
  readonly list?: boolean;
  readonly protocol?: boolean;
  readonly seeds?: string;
  readonly markdown?: boolean;
  readonly color: boolean;
}
