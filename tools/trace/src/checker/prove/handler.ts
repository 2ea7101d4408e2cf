import { basename, join } from 'node:path';
import { type Conclusion, uncheckedLines } from '@synod/checklist/internal';
import type { Project } from '@synod/models/internal';
import type { ProveOptions, TheoremResult } from '@synod/prover';
import { proveModule } from '@synod/prover/internal';
import { colours, wrapToTerminal } from '../../terminal/display.js';
import { terminalProgress } from '../../terminal/progress.js';
import { onStopRequest } from '../../terminal/stop-request.js';
import { publishResult } from '../reports/publish.js';
import { bundledModules } from './bundled.js';
import { openSmtDirectory, type SmtWriter } from './emit-smt.js';
import { type ProveFlags, toOptions } from './flags.js';
import { reportJson } from './json.js';
import { junitCases } from './junit.js';
import { countsText, type ModuleReport, toReport } from './report.js';
import { findingsText, theoremRowText } from './text.js';

interface Target {
  readonly file: string;
  readonly theorems?: readonly string[] | undefined;
  /** The bundled targets together account for the theorems of the modules that they use. */
  readonly isBundled?: boolean;
}

/** The longest delay that a timer accepts. */
const maxTimeoutMs = 2 ** 31 - 1;

/** Runs `synod prove [FILE.tla]`. Ctrl-C or SIGTERM stops the solver, and a second Ctrl-C terminates the process. */
export async function proveCommand(
  openProject: () => Promise<Project>,
  file: string | undefined,
  flags: ProveFlags,
): Promise<Conclusion> {
  const options = toOptions(file, flags);
  const targets =
    file === undefined ? bundledTargets(await openProject()) : [{ file, theorems: options.theorems }];
  const writeSmt = flags.emitSmt === undefined ? undefined : openSmtDirectory(flags.emitSmt);
  const deadline = flags.timeout === undefined ? undefined : performance.now() + flags.timeout * 1000;
  const controller = new AbortController();
  const { signal } = controller;
  const removeHandler = onStopRequest(() => controller.abort());
  const modules: ModuleReport[] = [];
  try {
    for (const target of targets) {
      const timeoutMs = deadline && Math.min(Math.max(1, deadline - performance.now()), maxTimeoutMs);
      modules.push(await proveTarget(target, { ...options, signal, timeoutMs }, flags, writeSmt));
    }
  } finally {
    removeHandler();
  }
  const report = toReport(modules, signal.aborted, flags);
  const unneeded = report.conclusion.unchecked.filter(({ waiver }) => waiver === 'unused-allowance');
  if (flags.json !== true && file === undefined)
    for (const line of uncheckedLines(unneeded)) console.log(line);
  console.log(flags.json === true ? reportJson(report) : countsText(report));
  if (report.verdict === 'unknown' && report.message !== '') console.error(`synod: ${report.message}`);
  await publishResult('prove', report.conclusion, flags, { cases: () => modules.flatMap(junitCases) });
  return report.conclusion;
}

function bundledTargets({ specs }: Project): readonly Target[] {
  return bundledModules.map(({ module, ...selection }) => ({
    ...selection,
    isBundled: true,
    file: join(specs, `${module}.tla`),
  }));
}

/** Proves one module, and prints each theorem's result as soon as it is known. */
async function proveTarget(
  { file, theorems, isBundled = false }: Target,
  options: ProveOptions,
  flags: ProveFlags,
  writeSmt: SmtWriter | undefined,
): Promise<ModuleReport> {
  const paint = colours(flags.color);
  const print = flags.json === true ? (): void => {} : console.log;
  const progress = terminalProgress();
  const module = basename(file, '.tla');
  const rows: TheoremResult[] = [];
  const onResult = (row: TheoremResult): void => {
    progress.done();
    if (rows.length === 0) print(paint.bold(module));
    rows.push(row);
    print(theoremRowText(row, paint));
  };
  const onProgress: ProveOptions['onProgress'] = ({ theorem, done, total }) =>
    progress(`${module}, ${theorem}${total === 0 ? ' …' : `: ${done} of ${total} goals proved`}`);
  const proof = await proveModule(
    file,
    { ...options, theorems, onProgress, onResult },
    (theorem, queries) => writeSmt?.(module, theorem, queries),
    !isBundled,
  ).finally(() => progress.done());
  const { result, conclusion } = proof;
  // The rows already explain the theorems that are undecided.
  const unchecked = conclusion.unchecked.filter(
    ({ kind, status, waiver }) => kind !== 'theorem' || status === 'waived' || waiver !== undefined,
  );
  for (const line of uncheckedLines(unchecked)) print(wrapToTerminal(`  ${line}`));
  for (const warning of result.warnings) print(`  ${paint.yellow('warning:')} ${warning}`);
  for (const text of findingsText(rows, paint)) print(`\n${text}`);
  if (rows.length > 0) print('');
  return { ...result, file, conclusion };
}
