import type { LogMonitor, Monitor, MonitorContext, ObservedSpecification } from '../monitor.js';
import { commonSituations } from '../situations.js';
import { machineRules } from './rules.js';
import { machineSignatures, StateMachines } from './state-machines.js';

interface LogSpecification extends ObservedSpecification {
  readonly createMonitor: (context: MonitorContext) => LogMonitor;
}

/** Adds the lines and rules of ObservedStateMachine.tla to those of a log. */
export function withStateMachine({
  name,
  signatures,
  rules,
  situations,
  createMonitor,
}: LogSpecification): ObservedSpecification {
  return {
    name,
    signatures: { ...signatures, ...machineSignatures },
    rules: { ...rules, ...machineRules },
    situations: [...situations, ...commonSituations],
    createMonitor(context): Monitor {
      const log = createMonitor(context);
      const machines = new StateMachines(context);
      return {
        step(step, force) {
          const violation =
            machines.check(step, log.lastCommitted) ??
            (step.action in signatures ? log.step(step, force) : undefined);
          if (violation === undefined)
            machines.record(step, step.action === 'Apply' && log.answersClient?.(step) === true);
          return violation;
        },
        priority: (step) => (step.action in signatures ? log.priority(step) : Number.MIN_SAFE_INTEGER),
        unrepaired: () => log.unrepaired?.(),
        skippedEntry: () => log.skippedEntry?.(),
        guess: () => log.guess?.(),
        get committedCount() {
          return log.committedCount;
        },
      };
    },
  };
}
