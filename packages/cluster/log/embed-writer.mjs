// Embeds the trace writer in the package as a string, which every bundler preserves.
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSync } from 'esbuild';

const directory = join(import.meta.dirname, 'dist/trace');
const { outputFiles } = buildSync({
  entryPoints: [join(directory, 'writer-main.js')],
  bundle: true,
  // The script is passed on a command line.
  minify: true,
  format: 'iife',
  platform: 'node',
  target: 'node26',
  write: false,
});
const file = join(directory, 'writer-program.js');
writeFileSync(file, `export const writerProgram = ${JSON.stringify(outputFiles[0].text)};\n`);
rmSync(`${file}.map`, { force: true });
