import { defineConfig } from 'vitest/config';

// Without this file, vitest would use the configuration of a parent directory.
export default defineConfig({
  // The generated tests take thousands of steps, which can exceed the default five seconds on a busy machine.
  test: { include: ['test/**/*.test.ts'], testTimeout: 120_000 },
});
