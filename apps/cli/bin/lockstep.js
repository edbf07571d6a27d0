#!/usr/bin/env node
import { existsSync } from 'node:fs'

// Only a checkout has the settings of the build. An installed package runs what was built.
const isCheckout = existsSync(new URL('../tsconfig.build.json', import.meta.url))
await import(isCheckout ? './from-source.js' : '../dist/main.js')
