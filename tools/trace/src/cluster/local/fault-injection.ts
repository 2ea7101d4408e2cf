import { randomInt } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { TraceReport } from '@synod/conformance';
import { readTrace, reportTrace } from '@synod/conformance/internal';
import { headline } from '@synod/conformance/text';
import { openProject, typeScriptTarget } from '@synod/models/internal';
import { validateLog } from '@synod/monitors/internal';
import {
  type CheckedTrace,
  type FaultTestHost,
  type FaultTestResult,
  runDeploymentTest,
  runLifecycleTest,
  runLogTest,
  runServicesTest,
  runSingleDecreeTest,
  runSoakTest,
} from '@synod/trials';
import { stepChecker } from '@synod/validate/internal';
import { colours } from '../../terminal/display.js';
import { type Progress, terminalProgress } from '../../terminal/progress.js';
import { plainTable } from '../../terminal/table.js';
import { changeMembers, waitUntilJoined } from '../member/change.js';
import type { ClusterCommandOptions } from './handler.js';
import { createLocalCluster } from './nodes.js';
import { freePorts } from './ports.js';
import { startProcess, stopChildren } from './processes.js';

/** Runs the fault-injection test that the options of `synod cluster` select. @returns its exit code */
export async function runFaultInjection(
  dir: string,
  options: ClusterCommandOptions,
  signal: AbortSignal,
): Promise<0 | 1 | 2> {
  const progress = terminalProgress();
  const { data, nodes, rounds, decisionTimeout, commands = 10_000, lifecycle, upgradeFrom } = options;
  const { seed = randomInt(2 ** 31) } = options;
  const common = { host: faultTestHost(progress), folder: dir, seed, signal, progress };
  const run = (): Promise<FaultTestResult> => {
    if (options.soak !== undefined) return runSoakTest({ ...common, quotaBytes: options.soak * 2 ** 20 });
    if (lifecycle !== undefined)
      return runLifecycleTest({ ...common, minutes: lifecycle, earlier: upgradeFrom });
    if (options.deployments === true) return runDeploymentTest({ ...common, rounds: rounds ?? 20 });
    if (options.services === true)
      return runServicesTest({ ...common, rounds: rounds ?? 20, keep: data !== undefined });
    if (options.log === true) return runLogTest({ ...common, nodes, commands });
    return runSingleDecreeTest({ ...common, nodes, rounds: rounds ?? 1, bound: decisionTimeout * 1000 });
  };
  try {
    const { text, exitCode } = await run();
    progress.done();
    console.log(text);
    return exitCode;
  } finally {
    progress.done();
  }
}

/** Provides the CLI functions that the fault-injection tests need. */
export function faultTestHost(progress: Progress): FaultTestHost {
  return {
    freePorts,
    startProcess,
    stopChildren,
    /** Configures a cluster of single-decree Paxos nodes, which agree on one value. */
    async valueNodes(dir, nodes, timing) {
      const { start, ...cluster } = await createLocalCluster(dir, { nodes, timing });
      const silent = { logLevel: 'silent' } as const;
      return { ...cluster, start: (id, dieAfter) => start(id, { ...silent, ...(dieAfter && { dieAfter }) }) };
    },
    async replaceMember(addresses, id, timeout) {
      const result = await changeMembers({ addresses }, { type: 'replace', id }, timeout);
      if ('rejection' in result) throw new Error(result.rejection);
      await waitUntilJoined({}, id, result.configuration, timeout, () => {});
    },
    /** Returns a validator for single-decree traces, which must satisfy both Paxos.tla and the Paxos kit. */
    async valuesJudge() {
      const project = await openProject(undefined);
      const target = await typeScriptTarget(project, 'Paxos', undefined, undefined);
      const checkWithKit = await stepChecker(project);
      return async (file) => {
        const trace = await readTrace({ chunks: [readFileSync(file, 'utf8')], file });
        const report = reportTrace(trace, target, [file], { engine: 'model' });
        if (report.verdict !== 'conforms') return toCheckedTrace(report);
        const observed = checkWithKit(trace, [file]);
        if (observed === undefined) throw new Error("expected a node's trace to have every ballot and value");
        return toCheckedTrace(observed.verdict === 'conforms' ? report : observed);
      };
    },
    /** Validates the traces of a replicated log's members. */
    async judgeLog(files) {
      const context = { expired: () => false, progress };
      return toCheckedTrace(await validateLog(() => openProject(undefined), files, {}, context));
    },
    table: (headings, rows) => plainTable(headings, rows, colours(false)),
  };
}

function toCheckedTrace(report: TraceReport): CheckedTrace {
  const { events, ballots, seconds, verdict, reason } = report;
  const failure = verdict === 'conforms' ? undefined : (headline(report) ?? reason ?? verdict);
  return { events, ballots, seconds, failure };
}
