import type { EventEmitter } from 'node:events';
import { type NodeLog, RuntimeError } from '@synod/runtime';
import { hasCode, ServiceError } from '../protocol/errors.js';
import type { Divergence } from '../protocol/status.js';
import type { DigestFailureListener } from '../state/equality.js';
import type { Observer } from '../state/machine.js';
import type { ServiceEvents } from './options.js';

/** Reports a member's events to its logger and its event listeners. */
export interface EventReporter extends Required<Observer> {
  readonly report: (level: 'info' | 'warn' | 'error', event: string, detail: string) => void;
  readonly onLeaderChange: (leader: string | undefined) => void;
  /** Reports that the member has failed. @returns the error with which all later requests are rejected */
  readonly onFailure: (error: unknown) => ServiceError;
  readonly onDivergence: (divergence: Divergence) => void;
  readonly onDifferentResults: (divergence: Divergence) => void;
  /** Reports the first failure of `digestSnapshot`, which would recur in every comparison. */
  readonly onDigestFailure: DigestFailureListener;
  /** Reports, once per level, that the named states differ only in the order of keys. */
  readonly onKeyOrder: (level: 'info' | 'warn', states: string) => void;
  /** The last divergence that the determinism check has found within this member, if any. */
  localDivergence: Divergence | undefined;
  /** Whether the determinism check has found that a snapshot would not bring the state back. */
  hasLossySnapshots: boolean;
}

function describeDivergence({ in: kind, index, isFirst }: Divergence): string {
  if (kind === 'state') return `the states differ after command ${index}, although all results match`;
  if (kind === 'snapshot')
    return `an instance restored from a snapshot returns different results starting at command ${index}`;
  if (kind === 'repetition') return `command ${index} returned a different result when it was executed again`;
  return isFirst === false
    ? `a command at or before index ${index} returned different results`
    : `command ${index} returned different results`;
}

function adviceFor({ in: kind, isDisputed }: Divergence): string {
  if (kind === 'snapshot')
    return (
      '"snapshot" and "restore" must preserve the entire state; ' +
      'JSON, for example, does not preserve Map, Set or Date values'
    );
  const cause = '"apply" must be deterministic and depend only on the state and the command';
  if (kind === 'repetition') return cause;
  const consequence =
    isDisputed === true
      ? 'no clear majority shows which state is correct, so keep every data directory'
      : 'they differ from the majority, and are quarantined until their state agrees again or they are replaced';
  return `${consequence}. The cause is a change of the rules or the snapshot format without a new "machineVersion", faulty hardware, or a bug: ${cause}`;
}

const keyOrderAdvice =
  'They count as equal. If that order matters, as in a queue, store it in an array, or add a "digestSnapshot" that ' +
  'hashes the bytes. If it does not, sort the keys in "snapshot", or ignore this';

/** Whether a deployment has brought code that must not run on this state. That is logged in any case. */
function isWrongCode(error: unknown): error is ServiceError {
  return (
    hasCode(error, 'replay-mismatch') ||
    hasCode(error, 'snapshot-misread') ||
    hasCode(error, 'unsupported-version')
  );
}

/** Removal from the cluster is not a failure. */
function isRemoval(error: unknown): boolean {
  return error instanceof RuntimeError && error.code === 'removed';
}

/** The default logger emits a process warning for the first problem of each kind, which would otherwise go unnoticed. */
function createWarningLogger(): NodeLog {
  const warned = new Set<string>();
  return ({ level, event, fields }) => {
    if ((level !== 'error' && level !== 'warn') || warned.has(event)) return;
    warned.add(event);
    process.emitWarning(String(fields['detail']), { type: 'SynodWarning', code: event });
  };
}

/** The default logger of the replicated log and of `restoreBackup`. It warns only of the events that need an operator. */
export const warnOperator: NodeLog = ({ level, event, message = event }) => {
  const isUndecided = event === 'undecided-slots' && level === 'warn';
  if (isUndecided || ['joining', 'trace-gap', 'digest-failed', 'chmod-failed'].includes(event))
    process.emitWarning(message, { type: 'SynodWarning', code: event });
};

function withoutRepeats(report: EventReporter['report']): EventReporter['report'] {
  const logged = new Set<string>();
  return (level, event, detail) => {
    const key = `${level} ${event}`;
    if (!logged.has(key)) report(level, event, detail);
    logged.add(key);
  };
}

/** @param started resolves when the member is handed to its caller, who cannot listen before that */
export function createEventReporter(
  options: { readonly log?: NodeLog },
  events: EventEmitter<ServiceEvents>,
  started?: Promise<void>,
): EventReporter {
  // Events are deferred, so that a listener cannot throw in the middle of a command.
  const defer = (emit: () => void): void =>
    started === undefined ? process.nextTick(emit) : void started.then(() => process.nextTick(emit));
  const { log = createWarningLogger() } = options;
  const report: EventReporter['report'] = (level, event, detail) => {
    if (event === 'no-snapshot') reporter.hasLossySnapshots = true;
    log({ level, event, fields: { detail } });
  };
  const reportOnce = withoutRepeats(report);
  const reported = { local: '', cluster: '', results: '' };
  const reporter: EventReporter = {
    localDivergence: undefined,
    hasLossySnapshots: false,
    report,
    onLeaderChange: (leader) => defer(() => events.emit('leader', leader)),
    onSessionEnded: (session) => defer(() => events.emit('ended', session)),
    onError(index, error) {
      const detail = error instanceof Error ? (error.stack ?? error.message) : String(error);
      log({ level: 'error', event: 'application-threw', fields: { index, detail } });
    },
    onDigestFailure(detail) {
      if (detail !== undefined) reportOnce('error', 'digest-failed', detail);
    },
    onKeyOrder: (level, states) =>
      reportOnce(level, 'key-order-differs', `${states} differ in the order of keys. ${keyOrderAdvice}`),
    onFailure(error) {
      const detail = `this member has stopped: ${error instanceof Error ? error.message : String(error)}`;
      // A caller that passes a logger is expected to watch the member's `stopped` promise too. Without this report,
      // a caller with no logger would only see an unresponsive process.
      if (isWrongCode(error)) report('error', error.code, detail);
      else if (options.log === undefined && !isRemoval(error)) report('error', 'ended', detail);
      return new ServiceError('not-executed', detail);
    },
    onDifferentResults(divergence) {
      if (reported.results === JSON.stringify(divergence)) return;
      reported.results = JSON.stringify(divergence);
      const { index, members } = divergence;
      const detail =
        `${describeDivergence(divergence)} (${members.join(', ')}): the members run different code, or "apply" is ` +
        'not deterministic. They keep serving unless their states differ too';
      log({
        level: 'error',
        event: 'different-results',
        fields: { index, members: members.join(' '), detail },
      });
      defer(() => events.emit('different', divergence));
    },
    onDivergence(divergence) {
      const scope = divergence.in === 'repetition' || divergence.in === 'snapshot' ? 'local' : 'cluster';
      if (reported[scope] === JSON.stringify(divergence)) return;
      reported[scope] = JSON.stringify(divergence);
      if (scope === 'local') reporter.localDivergence = divergence;
      if (divergence.in === 'snapshot') reporter.hasLossySnapshots = true;
      const { index, members } = divergence;
      const detail = `${describeDivergence(divergence)} (${members.join(', ')}): ${adviceFor(divergence)}`;
      log({ level: 'error', event: 'different', fields: { index, members: members.join(' '), detail } });
      defer(() => events.emit('different', divergence));
    },
  };
  return reporter;
}
