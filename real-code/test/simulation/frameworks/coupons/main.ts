/** NestJS and TypeORM, with the decorator metadata that such projects rely on. */
import 'reflect-metadata'
import { Controller, Injectable, Module, Param, Post } from '@nestjs/common'
import { NestFactory } from '@nestjs/core'
import { Column, DataSource, Entity, IsNull, PrimaryColumn } from 'typeorm'

@Entity()
class Coupon {
  @PrimaryColumn() code!: string
  @Column({ nullable: true }) owner!: string
}

const source = new DataSource({ type: 'postgres', url: 'postgres://db/app', entities: [Coupon] })

@Injectable()
class CouponService {
  async assign(code: string, owner: string): Promise<boolean> {
    const { affected } = await source.getRepository(Coupon).update({ code, owner: IsNull() }, { owner })
    return affected === 1
  }
}

@Controller()
class CouponController {
  constructor(private readonly coupons: CouponService) {}

  @Post(':code/:owner')
  assign(@Param('code') code: string, @Param('owner') owner: string) {
    return this.coupons.assign(code, owner)
  }
}

@Module({ controllers: [CouponController], providers: [CouponService] })
class CouponModule {}

async function bootstrap(): Promise<void> {
  await source.initialize()
  await (await NestFactory.create(CouponModule)).listen(3000)
}
bootstrap()
