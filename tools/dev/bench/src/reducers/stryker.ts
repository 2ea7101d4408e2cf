// Runs StrykerJS on an example, and loads its mutants.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Program } from './lockstep.js';
import type { Outcome } from './outcomes.js';

export const strykerPackages: readonly string[] = ['@stryker-mutator/core@10.3.0', 'esbuild@0.28.2'];

export const timeoutMs = 40_000;

interface ReportedMutant {
  readonly id: string;
  readonly status: string;
  readonly statusReason?: string;
  readonly replacement: string;
  readonly location: { readonly start: { readonly line: number; readonly column: number } };
}

export interface Mutant {
  readonly id: string;
  readonly description: string;
  readonly outcome: Outcome;
}

/** The exports of an example's check.ts. */
export interface Example {
  readonly program: Program;
  readonly check: () => Promise<unknown>;
}

const plugin = fileURLToPath(new URL('../programs/stryker-runner.js', import.meta.url));

/** The instrumented example, which contains every mutant. It is outside Stryker's sandbox, which is temporary. */
export const bundleOf = (project: string, example: string): string =>
  join(project, 'reports', `${example}.mjs`);

export function runStryker(project: string, example: string): readonly Mutant[] {
  const source = `${example}/${example}.ts`;
  const bundle = bundleOf(project, example);
  const report = `${bundle}.json`;
  const config = {
    mutate: [source],
    buildCommand: `esbuild ${example}/check.ts --bundle --packages=external --format=esm --outfile=${bundle}`,
    plugins: [plugin],
    testRunner: 'synod',
    bundle,
    warnings: { unknownOptions: false },
    coverageAnalysis: 'off',
    // Stryker would rewrite tsconfig.json with the compiler API, which TypeScript 7 does not have.
    tsconfigFile: 'none',
    ignorePatterns: ['reports'],
    concurrency: availableParallelism(),
    timeoutMS: timeoutMs,
    reporters: ['json'],
    jsonReporter: { fileName: report },
    logLevel: 'warn',
  };
  writeFileSync(join(project, 'stryker.config.json'), JSON.stringify(config));
  execFileSync(join(project, 'node_modules/.bin/stryker'), ['run'], { cwd: project, stdio: 'inherit' });

  const { files } = JSON.parse(readFileSync(report, 'utf8')) as {
    files: Record<string, { mutants: ReportedMutant[] }>;
  };
  const mutants = files[source]?.mutants ?? [];
  if (mutants.length === 0) throw new Error(`Stryker made no mutants of ${source}`);
  return mutants.map(({ id, status, statusReason = status, replacement, location: { start } }) => {
    const description = `${source}:${start.line}:${start.column} → ${replacement}`;
    if (status === 'Timeout') return { id, description, outcome: 'Timeout' };
    if (status === 'Survived') return { id, description, outcome: 'Survives' };
    if (status === 'Killed') return { id, description, outcome: statusReason as Outcome };
    throw new Error(`the check crashed on ${description}\n${statusReason}`);
  });
}

/** Loads a mutant, or the original. Calls must not overlap. */
export function loadMutant(bundle: string, id = 'original'): Promise<Example> {
  // Each instance of an instrumented module keeps the object that it finds here when it loads.
  Object.assign(globalThis, { __stryker__: { activeMutant: id } });
  return import(`${pathToFileURL(bundle).href}?${id}`);
}
