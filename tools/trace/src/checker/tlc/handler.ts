import { bundledModulesForTlc } from '@synod/compiler/node/internal';
import { findTlc, runTlc } from '@synod/tlc';
import { withScratch, writeFiles } from '@synod/tlc/internal';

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
