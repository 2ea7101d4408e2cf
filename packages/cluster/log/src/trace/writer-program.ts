/**
 * The script of the trace writer process. In `dist`, embed-writer.mjs replaces it with the whole program, because an
 * application's bundle has no file to load. This form serves the tests that load `src`.
 */
export const writerProgram: string = `import(${JSON.stringify(new URL('../../dist/trace/writer-main.js', import.meta.url))})`;
