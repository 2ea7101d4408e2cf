import { InputError } from '@synod/tla';
import { type FaultTestFlags, runFaultTest } from '@synod/trace/faults/internal';
import {
  type CommandDefinition,
  colours,
  defineCommand,
  parsePositiveInteger,
  plainTable,
  printResult,
  terminalProgress,
} from '@synod/trace/internal';
import {
  runDeploymentTest,
  runLifecycleTest,
  runServicesTest,
  runSoakTest,
  runStorageTests,
  storageText,
} from '@synod/trials';

const commonHelp = `--data <dir>  data directory (default: a temporary directory, removed if the test passes)
--seed <n>    the random seed`;

const roundsOption: Parameters<typeof defineCommand>[2] = {
  rounds: (option) => option.argParser(parsePositiveInteger).default(20),
};

type RoundFlags = FaultTestFlags & { readonly rounds: number };

export const addServices: CommandDefinition = defineCommand(
  `
Test the store, locks and write-once variables under kills, pauses, partitions, disk faults and clock faults, and check every response.
--rounds <n>  number of rounds
${commonHelp}
npm run selfcheck -- services --rounds 200`,
  (_, flags: RoundFlags) =>
    runFaultTest(flags, (common) =>
      runServicesTest({ ...common, rounds: flags.rounds, keep: flags.data !== undefined }),
    ),
  roundsOption,
);

export const addDeployments: CommandDefinition = defineCommand(
  `
Deploy releases of an application under load, with rollbacks, full stops and kills, then faulty releases, and check that no acknowledged command changes.
--rounds <n>  number of rounds
--full-stops  make every round a full stop with a new rule, every second one with a paused leader
${commonHelp}
npm run selfcheck -- deployments --rounds 50`,
  (_, flags: RoundFlags & { readonly fullStops?: boolean }) =>
    runFaultTest(flags, (common) =>
      runDeploymentTest({ ...common, rounds: flags.rounds, onlyFullStops: flags.fullStops }),
    ),
  roundsOption,
);

export const addLifecycle: CommandDefinition = defineCommand(
  `
Upgrade, kill, pause and replace each member, fill a disk and restore a backup, all under client load, and report the write latency during each event.
--minutes <minutes>   length of the test (required)
--upgrade-from <dir>  a built clone of the earlier version to upgrade from
${commonHelp}
npm run selfcheck -- lifecycle --minutes 10`,
  (_, flags: FaultTestFlags & { readonly minutes: number; readonly upgradeFrom?: string }) =>
    runFaultTest(flags, (common) =>
      runLifecycleTest({ ...common, minutes: flags.minutes, earlier: flags.upgradeFrom }),
    ),
);

export const addSoak: CommandDefinition = defineCommand(
  `
Fill three members to a quota and overwrite every key twice, with large and then with small values, while the leader is killed and restarted. Check that no member exits, loses a write or uses too much memory.
--quota <n>  the quota, in MiB (required)
${commonHelp}
npm run selfcheck -- soak --quota 1024`,
  (_, flags: FaultTestFlags & { readonly quota: number }) => {
    if (flags.quota < 16) throw new InputError('options', '--quota must be at least 16 (MiB)');
    return runFaultTest(flags, (common) => runSoakTest({ ...common, quotaBytes: flags.quota * 2 ** 20 }));
  },
);

export const addCrashTest: CommandDefinition = defineCommand(
  `
Test the storage layer: crash after each byte written, and corrupt each byte. The exit code is 1 if acknowledged data is lost or recovery fails.
--every-value  try all 255 corruptions of each byte instead of a sample
--json         print the result as JSON
npm run selfcheck -- crash-test`,
  async (
    { color },
    { json, everyValue = false }: { readonly json?: boolean; readonly everyValue?: boolean },
  ) => {
    const progress = terminalProgress();
    const results = await runStorageTests({ everyValue, progress }).finally(() => progress.done());
    const exitCode = results.some(({ wrong: failures }) => failures > 0) ? 1 : 0;
    const paint = colours(color);
    const text = storageText(results, (headings, rows) => plainTable(headings, rows, paint), paint.red);
    return printResult(json, exitCode, { trials: results }, text);
  },
);
