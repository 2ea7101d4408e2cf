import { copyFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { bundledModulesForTlc, loadSpecification } from '@synod/compiler/node/internal';
import { findTlc } from '@synod/tlc';
import { runTlc, withScratch, writeFiles } from '@synod/tlc/internal';
import { warn } from '../../terminal/display.js';

/**
 * `synod tlc ARGS…`: runs TLC with the given arguments. It looks for a module in the libraries before the bundled ones.
 *
 * @returns TLC's exit code
 */
export async function tlcCommand(
  tlcArguments: readonly string[],
  libraries: readonly string[] = [],
): Promise<number> {
  const tlc = await findTlc({ log: (text) => console.error(`synod: ${text}`) });
  return withScratch(async (bundled, signal) => {
    await writeFiles(bundled, await bundledModulesForTlc());
    // With all of `specs/` on its class path, TLC would also take a missing root module or cfg file from there.
    const onBundled = (warning: string, file: string): void => {
      warn(warning);
      copyFileSync(file, join(bundled, basename(file)));
    };
    // Any argument may name the module, and TLC reports the errors in it.
    for (const file of new Set(tlcArguments.map((word) => word.replace(/(\.tla)?$/, '.tla'))))
      await loadSpecification(file, { libraries, onBundled, deadline: 0 }).catch(() => undefined);
    return runTlc({
      tlc,
      libraries: [...libraries, bundled],
      arguments: tlcArguments,
      cwd: process.cwd(),
      stdio: 'inherit',
      signal,
    });
  });
}
