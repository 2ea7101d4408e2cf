export default {
  extensionsToTreatAsEsm: ['.ts'],
  transform: { '\\.ts$': ['babel-jest', { presets: ['@babel/preset-typescript'] }] },
  testMatch: ['<rootDir>/test/jest*'],
  testTimeout: 120_000,
};
