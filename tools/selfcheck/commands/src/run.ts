import {
  type CommandDefinition,
  handleOutputErrors,
  reportFailure,
  rootCommand,
} from '@synod/trace/internal';
import { addCertificate } from './certificate/command.js';
import { addDisagreement } from './disagreement/command.js';
import { addMutants } from './mutants/command.js';
import { addSpecrefs } from './specrefs/command.js';
import { addCrashTest, addDeployments, addLifecycle, addServices, addSoak } from './trials/commands.js';

const commands: readonly (readonly [name: string, summary: string, add: CommandDefinition])[] = [
  ['specrefs', 'check that source comments quote the specifications correctly', addSpecrefs],
  ['mutants', 'run mutation tests, and report which check kills each mutant', addMutants],
  ['certificate', 'check large models by comparing state graph checksums', addCertificate],
  ['disagreement', 'show how Paxos fails if quorums do not intersect', addDisagreement],
  ['services', 'inject faults into a store, and check every response', addServices],
  ['deployments', 'deploy releases of an application under load', addDeployments],
  ['lifecycle', 'upgrade, replace and restore members under load', addLifecycle],
  ['soak', 'fill a store to its quota, and check its memory', addSoak],
  ['crash-test', 'crash and corrupt the storage layer at every byte', addCrashTest],
];

/** Runs the self-check named in `process.argv` and sets the exit code. */
export async function run(): Promise<void> {
  handleOutputErrors({ runsToEnd: true });
  const { synod: selfcheck, define } = rootCommand('npm run selfcheck --', (exitCode) => {
    process.exitCode = exitCode;
  });
  selfcheck.description('The tools with which Synod tests itself.');
  for (const [name, summary, add] of commands) define(selfcheck.command(name).summary(summary), add);
  try {
    await selfcheck.parseAsync();
  } catch (error) {
    process.exitCode = reportFailure(error, false);
  }
}
