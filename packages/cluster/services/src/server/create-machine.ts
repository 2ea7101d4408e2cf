import { type ApplicationFormat, RecoveryPoint } from '@synod/log/internal';
import { createApplication, type StateMachine } from '../state/application.js';
import { withShadowInstance } from '../state/determinism-check.js';
import { formatOf, type OwnFormat } from '../state/format.js';
import { createStateMachine, type SessionStateMachine } from '../state/machine.js';
import { prepareRehearsal } from '../state/rehearsal.js';
import { snapshotDefects } from '../state/snapshot-audit.js';
import { checkSnapshotRoundTrip } from '../state/snapshot-round-trip.js';
import { reserveInstances } from '../state/spare-instances.js';
import type { EventReporter } from './event-reporter.js';
import type { ReplicateOptions } from './options.js';
import { Confirmation } from './startup/confirmation.js';
import { renewable } from './startup/renewable.js';
import { Startup } from './startup/startup.js';
import { recordCommands } from './trace-commands.js';
import type { TraceRecords } from './trace-records.js';
import { type RestoreRecorder, recordRestores } from './trace-restores.js';
import { VersionSupport } from './version-support.js';

interface MachineContext {
  readonly options: ReplicateOptions;
  readonly reporter: EventReporter;
  readonly trace: TraceRecords | undefined;
  readonly hasRecoveryPoint: boolean;
  readonly onReadable: () => void;
}

interface Machine extends RestoreRecorder {
  readonly state: SessionStateMachine;
  readonly application: StateMachine;
  readonly point: RecoveryPoint | undefined;
  readonly versions: VersionSupport;
  readonly format: ApplicationFormat;
  readonly startup: Startup | undefined;
  readonly confirmation: Confirmation | undefined;
}

/** Creates the state machine, with the hooks that record its snapshots, restores and commands in the trace. */
export async function createMachine(
  create: () => StateMachine,
  { options, reporter, trace, hasRecoveryPoint, onReadable }: MachineContext,
  ownFormat?: OwnFormat,
): Promise<Machine> {
  const point =
    hasRecoveryPoint && typeof options.data === 'string' ? new RecoveryPoint(options.data) : undefined;
  const failure = new AbortController();
  const createPlain = (): StateMachine => createApplication(create);
  const instances = reserveInstances(createPlain);
  const instantiate = await prepareApplication(instances.createLive, options, reporter);
  const instance = point && renewable(instantiate, createPlain, failure.signal);
  const application = instance?.application ?? instantiate(failure.signal);
  const commands = trace && recordCommands(trace);
  const observer = { ...reporter, stopOnError: options.stopOnError, failure };
  const state = createStateMachine(application, observer, commands?.onCommand);
  const restores = trace?.digestState && recordRestores(trace, state, trace.digestState);
  const startup =
    point && instance && new Startup({ point, instance, state, options, ...reporter, onReadable });
  const confirmation = hasRecoveryPoint ? new Confirmation(point, options.id, reporter.report) : undefined;
  const isUnconfirmed = (): boolean => confirmation?.isAwaited === true;
  const rehearse = await prepareRehearsal(
    instances.createCopy,
    application,
    () => startup?.mayBePersistent === true,
    () => confirmation?.acceptedChange ?? 'any',
  );
  const versions = new VersionSupport(state, rehearse, reporter.report, isUnconfirmed);
  const format = formatOf(state, () => versions.isPaused, ownFormat);
  return {
    state,
    application,
    point,
    versions,
    format,
    confirmation,
    startup,
    snapshot: (record) => (restores ?? state).snapshot(record && (confirmation?.mark(record) ?? record)),
    async onRestored() {
      commands?.onRestored();
      await restores?.onRestored();
    },
  };
}

/** Returns a factory of the application, with the determinism check if that is enabled. */
async function prepareApplication(
  create: () => StateMachine,
  { check = process.env['NODE_ENV'] !== 'production', id }: ReplicateOptions,
  { onDivergence, onDigestFailure, report }: EventReporter,
): Promise<(failed: AbortSignal) => StateMachine> {
  if (!check) return create;
  const problem = await checkSnapshotRoundTrip(create);
  if (problem !== undefined) report('error', 'no-snapshot', problem);
  return (failed) =>
    withShadowInstance({
      create,
      failed,
      onDivergence: (index, afterRestore) =>
        onDivergence({ in: afterRestore ? 'snapshot' : 'repetition', index, members: [id] }),
      onSnapshotError: (error) =>
        report('error', 'no-snapshot', error instanceof Error ? error.message : String(error)),
      onSnapshotDefect: (defect) => report('error', defect, snapshotDefects[defect]),
      onDigestFailure,
      onTooLarge: () => report('info', 'check-ended', 'the state is too large to keep a second copy'),
    });
}
