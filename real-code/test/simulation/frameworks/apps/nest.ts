/** NestJS on Express. */
import 'reflect-metadata'
import { Body, Controller, Inject, Injectable, Module, Post } from '@nestjs/common'
import { NestFactory } from '@nestjs/core'
import { deposit } from './wallet.js'

@Injectable()
class WalletService {
  deposit(n: number) {
    return deposit(n)
  }
}

@Controller()
class WalletController {
  constructor(@Inject(WalletService) private readonly wallet: WalletService) {}

  @Post('deposit')
  deposit(@Body('n') n: number) {
    return this.wallet.deposit(n)
  }
}

@Module({ controllers: [WalletController], providers: [WalletService] })
class WalletModule {}

async function bootstrap(): Promise<void> {
  const app = await NestFactory.create(WalletModule)
  app.enableShutdownHooks()
  await app.listen(3000)
}
bootstrap()
