import { copyFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { bundledModulesForTlc, loadSpecification, openConfig } from '@synod/compiler/node/internal';
import { InputError } from '@synod/tla';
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
    const cfg = tlcArguments
      .find((_, index) => tlcArguments[index - 1] === '-config')
      ?.replace(/(?<!\.cfg|\.tla)$/, '.cfg');
    // Any argument may name the module, and TLC reports the errors in it, but knows no remedy for a missing module.
    for (const file of new Set(tlcArguments.map((word) => word.replace(/(\.tla)?$/, '.tla')))) {
      const options = { libraries, cfgFile: openConfig(file, cfg), deadline: 0 };
      const loaded = await loadSpecification(file, options).catch((error: unknown) => {
        if (error instanceof InputError && error.code === 'tla-unknown-module') warn(error.message);
      });
      // With all of `specs/` on its class path, TLC would also take a missing root module or cfg file from there.
      for (const module of loaded?.modules.values() ?? [])
        if (module.isBundled === true) copyFileSync(module.file, join(bundled, basename(module.file)));
    }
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
