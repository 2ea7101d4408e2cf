import { readFileSync } from 'node:fs';
import { checkPackage, createPackageFromTarballData } from '@arethetypeswrong/core';
import { publint } from 'publint';
import { formatMessage } from 'publint/utils';

export async function publintProblems(file: string) {
  const tarball = new Uint8Array(readFileSync(file)).buffer;
  const { messages, pkg } = await publint({ pack: { tarball }, strict: true });
  return (
    messages
      .map((message) => formatMessage(message, pkg, { color: false }) ?? message.code)
      // Unlike "exports", Node does read "imports" from the nearest package.json. install.full.test.ts loads these packages.
      .filter((text) => !/^\.\/dist\/[\w-]+\/package\.json has an "imports" field/.test(text))
  );
}

export async function attwProblems(file: string) {
  const analysis = await checkPackage(createPackageFromTarballData(readFileSync(file)));
  if (!analysis.types) throw new Error(`${file} has no types`);
  // The packages are ESM-only and need a resolver that reads "exports".
  return analysis.problems.filter(
    (problem) => !('resolutionKind' in problem) || !['node10', 'node16-cjs'].includes(problem.resolutionKind),
  );
}
